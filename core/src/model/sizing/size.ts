/** What a workload needs of a cluster, and what the cluster has: the figures of `size`. */

import { type Language, render } from '../../base/messages/message';
import { profiles } from '../../engines/formula/catalogue';
import type { Sheet } from '../../engines/formula/sheet';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Figure, SizeResult } from '../results/size-result';
import { additionsOf } from './additions';
import { assumptionsOf } from './assumption-list';
import { machineCaches } from './block-cache';
import { bottleneckOf } from './bottleneck';
import { cacheFigures, overcommits } from './cache-figures';
import { capacityFigures, presentFigures, usableFigure } from './capacity';
import { countNodes, usualHorizon, withMachines } from './count-nodes';
import { familiesOf } from './families';
import type { FigureRow } from './figure-row';
import { figureRows } from './figure-rows';
import { forecastOf, growthOf, toGrowthLimit } from './growth';
import { latencyVerdict } from './latency-verdict';
import { measureNext } from './measure-next';
import { orderSentence } from './order';
import { subjectOf } from './subject';
import { tableFigures } from './table-figures';
import { figure, type Teller } from './teller';
import { storeDisks } from './usable';
import { usesOf } from './uses';

export interface SizeOptions {
  readonly language: Language;
  /** Of a Region on TiKV, the mean, where placement rules ask for others than `max-replicas`. */
  readonly copies?: number;
  /** Months to look ahead; a year where nothing is said. */
  readonly horizon?: number;
  /** `2027-06-30`. Without it, the answer has no dates. */
  readonly today?: string | undefined;
}

/** Sizes one cluster; without a plan it tells what the disks take, and the counts of the topology. */
export function sizeCluster(cluster: Cluster, plan: Plan | undefined, options: SizeOptions): SizeResult {
  const { language, copies, today, horizon = usualHorizon } = options;
  const subject = subjectOf(cluster, plan, copies);
  const profile = plan?.profile?.value ?? 'physical';
  const other = profiles.find((name) => name !== profile) ?? profile;
  const disks = storeDisks(subject);
  const main = countNodes(subject, profile, horizon, language);
  const second = withMachines(subject, other, horizon, countNodes(subject, other, horizon, language));
  const { sheet } = withMachines(subject, profile, horizon, main);
  const { needs } = main;
  const teller: Teller = { subject, language, families: familiesOf(cluster, plan), disks };
  const caches = machineCaches(cluster);
  const own = [
    ...figuresOf(teller, sheet, ''),
    ...presentFigures(teller),
    ...capacityFigures(teller),
    ...cacheFigures(teller, caches),
    ...tableFigures(teller),
  ];
  const figures = [...own, ...figuresOf(teller, second.sheet, `@${other}`)];
  const assumptions = [
    ...assumptionsOf(subject, profile, disks, sheet),
    ...main.assumptions,
    ...overcommits(teller, caches),
  ];
  const growth = growthOf(teller, sheet);
  const uses = usesOf(subject, sheet, main.load, horizon);
  const physical = profile === 'physical' ? sheet : second.sheet;
  const cpuUse = subject.workload.knowsQueries ? physical.value('busiest_cpu_use') : undefined;
  const p99 = plan?.objectives.p99?.value;
  const latency = p99 && latencyVerdict(p99, physical.value('query_latency'), cpuUse, uses);
  return {
    schema: 'regionwise/size/1',
    cluster: cluster.name,
    path: cluster.path,
    profile,
    answer: orderSentence(needs, uses, teller.families, language),
    needs,
    additions: additionsOf(needs, language, today),
    measureNext: measureNext(subject, main, { profile, horizon, language }),
    bottleneck: bottleneckOf(uses, language, today),
    uses,
    latency: latency === undefined ? null : render(latency, language),
    figures,
    growth: growth.map((row) => toGrowthLimit(row, language, today)),
    forecast: forecastOf(subject, sheet, growth),
    assumptions: [...new Set(assumptions.map((said) => render(said, language)))],
  };
}

/** The figures of one profile; `suffix` is put behind their names. */
export function figuresOf(teller: Teller, sheet: Sheet, suffix: string): Figure[] {
  const rows = figureRows.flatMap((row) => figureOf(teller, sheet, row, suffix));
  const usable = usableFigure(teller, sheet, suffix);
  const at = rows.findIndex(({ name }) => name.startsWith('regions.'));
  return usable === undefined ? rows : [...rows.slice(0, at), usable, ...rows.slice(at)];
}

function figureOf(teller: Teller, sheet: Sheet, row: FigureRow, suffix: string): Figure[] {
  if (!isKnown(row, teller, sheet)) return [];
  const derivation = sheet.derivation(row.formula, teller.language);
  return derivation === undefined ? [] : [figure(teller, `${row.name}${suffix}`, row.scope, derivation)];
}

function isKnown({ needs }: FigureRow, { subject }: Teller, sheet: Sheet): boolean {
  if (needs === undefined) return true;
  switch (needs) {
    case 'data':
      return subject.workload.knowsData;
    case 'queries':
      return subject.workload.knowsQueries;
    case 'tiflash':
      return (sheet.value('tiflash_count')?.mid ?? 0) > 0 || subject.shapes.tiflash.count > 0;
  }
}
