/** What a workload needs of a cluster, and what the cluster has: the figures of `size`. */

import { type Language, localized, type Message, withoutRepeats } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { toEnd } from '../../base/steps';
import { profiles } from '../../engines/formula/catalogue';
import type { Sheet } from '../../engines/formula/sheet';
import { budgetsOf, mergedBudgets } from '../../model/budgets/budgets';
import { observedMemory } from '../../model/budgets/memory/observed';
import { usesOf } from '../../model/budgets/uses';
import { durationsOf } from '../../model/capacity/durations';
import type { Description } from '../../model/description/describe';
import { formatOutcome } from '../../model/results/outcome';
import type { Figure, SizeResult } from '../../model/results/size-result';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { demandOf } from '../../model/sizing/demand';
import { machineCaches } from '../../model/sizing/memory/block-cache';
import { speedNotes } from '../conditions/disk-speed';
import { withOutageFirst } from '../judge/outage-first';
import { judgedOutcome } from '../objectives/judgement';
import { judgeLatency } from '../objectives/latency';
import { judgingObjectives } from '../objectives/objectives';
import { additionsOf } from './additions';
import { assumptionsOf } from './assumption-list';
import { billOf, totalOf } from './bill';
import { bottleneckOf } from './bottleneck';
import { usualHorizon } from './count-nodes';
import { countedSheet } from './counted-sheet';
import { cacheFigures } from './figures/cache';
import { capacityFigures, presentFigures, usableFigure } from './figures/capacity';
import { type FigureContext, figure, figureContextOf } from './figures/figure';
import { memoryFigures } from './figures/memory';
import type { FigureRow } from './figures/row';
import { figureRows } from './figures/rows';
import { spaceFigures } from './figures/space';
import { tableFigures } from './figures/tables';
import { forecastOf, growthOf, toGrowthLimit } from './growth';
import { headroomOf } from './headroom';
import { lastsOf, safeCountsOf, withLasting } from './lasting';
import { limitCurve } from './limit-curve';
import { costOf } from './machines';
import { measureNext } from './measure-next';
import { needOf } from './needs';
import { isEnough, type Order, orderSentence } from './order';
import { outOfReach } from './out-of-reach';
import { monthsAhead, sizeChecks, sizeOutcome, speedMonths } from './outcome';
import { diskOrderMessages, unknownDiskNotes } from './verdict/disks';
import { sizeLossChecks } from './verdict/losses';
import type { Step } from './verdict/order-headline';
import { smallFirstDiskNotes } from './verdict/small-first-disk';

export interface SizeOptions {
  readonly language: Language;

  /** Months to look ahead; a year where nothing is said. */
  readonly horizon?: number;
  /** `2027-06-30`. Without it, the answer has no dates. */
  readonly today?: string | undefined;
}

/** Works out the figures with their assumptions. Refuses where no count is enough. */
function figuring(described: Description, options: SizeOptions) {
  const { language, horizon = usualHorizon } = options;
  const { demand } = described;
  const { subject } = demand;
  const { cluster, plan } = subject;
  const profile = plan?.profile?.value ?? 'physical';
  const other = profiles.find((name) => name !== profile) ?? profile;
  const { counters, orders, sheet } = countedSheet(described, demand, horizon);
  const problem = outOfReach(counters, demand, { month: horizon, end: 'mid' });
  if (problem !== undefined) return { ok: false, problem } as const;
  const capped = outOfReach(counters, demand, { month: horizon, end: 'high' });
  const second = countedSheet(described, demandOf(subject, other), horizon);
  const context = figureContextOf(described, language);
  const caches = machineCaches(cluster);
  const own = [
    ...figuresOf(context, sheet, ''),
    ...presentFigures(context),
    ...capacityFigures(context),
    ...cacheFigures(context, caches),
    ...memoryFigures(context, horizon),
    ...tableFigures(context),
    ...spaceFigures(context, horizon),
  ];
  const figures = [...own, ...figuresOf(context, second.sheet, `@${other}`)];
  const assumptions = [
    ...sizeAssumptions(described, horizon, sheet),
    ...(capped === undefined ? [] : [capped]),
  ];
  const growth = growthOf(described);
  return { ok: true, profile, counters, orders, sheet, context, figures, assumptions, growth } as const;
}

export type SizeFigures = Pick<SizeResult, 'figures' | 'growth' | 'assumptions'>;

/** Returns only these parts of `sizeCluster`, for a hover. It judges no failure and no future. */
export function sizeFigures(described: Description, options: SizeOptions): Result<SizeFigures> {
  const found = figuring(described, options);
  if (!found.ok) return found;
  const growth = found.growth.map((row) => toGrowthLimit(row, options.today));
  const words = { growth, assumptions: withoutRepeats(found.assumptions) };
  return {
    ok: true,
    result: { figures: found.figures, ...rendered<Omit<SizeFigures, 'figures'>>(words, options.language) },
  };
}

/** Sizes one cluster; without a plan it tells what the disks take, and the counts of the topology. Refuses where no count is enough. */
export function sizeCluster(described: Description, options: SizeOptions): Result<SizeResult> {
  const found = figuring(described, options);
  if (!found.ok) return found;
  const { profile, counters, orders, sheet, context, figures, assumptions, growth } = found;
  const { language, today, horizon = usualHorizon } = options;
  const { subject } = described.demand;
  const { cluster } = subject;
  const safeCounts = safeCountsOf(described, orders, horizon);
  const needs = orders.map((order, at) => ({
    ...needOf(order, counters, horizon, today),
    safeCount: safeCounts[at]?.safe ?? order.count.mid,
    costPerMonth: costOf(order.component, subject, orders),
  }));
  const latency = judgeLatency(described);
  const additions = additionsOf(needs, today);
  const { outcome, uses, objectives } = judgeOrders(described, needs, horizon, undefined, additions);
  const missed = objectives.find(({ status, objective }) => status === 'missed' && objective !== 'p99');
  const notes = [
    ...smallFirstDiskNotes(cluster),
    ...unknownDiskNotes(described, horizon),
    ...speedNotes(described, speedMonths(needs, horizon)),
  ];
  const bill = billOf(described, horizon);
  const result: Unrendered<SizeResult> = {
    schema: 'regionwise/size/1',
    outcome: withLasting(outcome, described, orders, horizon),
    cluster: cluster.name,
    path: cluster.path,
    profile,
    answer: missed
      ? missed.message
      : orderSentence(needs, {
          uses,
          disks: diskOrderMessages(described, horizon),
          months: monthsAhead(described, horizon),
          families: context.families,
          today,
        }),
    needs,
    lasts: lastsOf(described, orders, horizon),
    bill,
    costPerMonth: bill.length === 0 ? null : totalOf(bill),
    additions,
    measureNext: measureNext(described, needs, { counters, profile, horizon }),
    bottleneck: bottleneckOf(uses, needs, today),
    uses,
    latency:
      latency === undefined
        ? null
        : localized((own) => formatOutcome(rendered(judgedOutcome(latency, 'p99'), own))),
    budgets: mergedBudgets(budgetsOf(described, horizon)),
    budgetsToday: mergedBudgets(budgetsOf(described, 0)),
    memoryUse: observedMemory(described).map(({ at: _, seenBytes: __, isRisk: ___, ...use }) => use),
    headroom: headroomOf(described),
    durations: durationsOf(described, horizon),
    figures: [],
    growth: growth.map((row) => toGrowthLimit(row, today)),
    forecast: forecastOf(subject, sheet, growth),
    curve: limitCurve(described, counters, needs, { horizon, today }),
    ...(notes.length === 0 ? {} : { notes }),
    assumptions: withoutRepeats(assumptions),
  };
  // The figures are in `language` already, and a walk through all their derivations would take long.
  return {
    ok: true,
    result: { ...rendered<SizeResult>(withOutageFirst(result, described), language), figures },
  };
}

/** What the figures of `size` assume. */
export function sizeAssumptions(
  described: Description,
  horizon: number,
  sheet = countedSheet(described, described.demand, horizon).sheet,
): Message[] {
  const { subject, assumptions } = described.demand;
  return [...assumptionsOf(described, subject.plan?.profile?.value ?? 'physical', sheet), ...assumptions];
}

/** The headline of `size` for these orders, with the objectives of these `names`. It reads no range and derives no figure. */
export function judgeOrders(
  described: Description,
  needs: readonly Order[],
  horizon: number,
  names: readonly ('survive' | 'rpo' | 'p99' | 'restore')[] = ['survive', 'rpo', 'p99', 'restore'],
  steps?: readonly Step[],
) {
  const { plan } = described.demand.subject;
  const uses = usesOf(described, horizon);
  // An order makes the headline whatever else is missed, but it does not hide a restore that it would not mend.
  const only = names.filter(
    (name) => plan?.objectives[name] && (isEnough(needs) !== false || name === 'restore'),
  );
  const addsStores = needs.some(({ component, short }) => component === 'tikv' && short !== null);
  const objectives = toEnd(judgingObjectives(described, horizon, { only, depth: 'sample' })).filter(
    ({ objective, cause }) => !(objective === 'restore' && addsStores && cause === 'capacity'),
  );
  const losses = sizeLossChecks(described, horizon);
  const checks = sizeChecks(described, { needs, uses, horizon, steps }, objectives, losses);
  return { outcome: sizeOutcome(described, checks, horizon), uses, objectives };
}

/** The figures of one profile; `suffix` is put behind their names. */
export function figuresOf(context: FigureContext, sheet: Sheet, suffix: string): Figure[] {
  const rows = figureRows.flatMap((row) => figureOf(context, sheet, row, suffix));
  const usable = usableFigure(context, sheet, suffix);
  const at = rows.findIndex(({ name }) => name.startsWith('regions.'));
  return usable === undefined ? rows : [...rows.slice(0, at), usable, ...rows.slice(at)];
}

/** None where the files do not give what the figure needs. */
export function figureOf(context: FigureContext, sheet: Sheet, row: FigureRow, suffix: string): Figure[] {
  if (!isKnown(row, context, sheet)) return [];
  const derivation = sheet.derivation(row.formula, context.language);
  return derivation === undefined ? [] : [figure(context, `${row.name}${suffix}`, row.scope, derivation)];
}

function isKnown({ name, needs }: FigureRow, { subject }: FigureContext, sheet: Sheet): boolean {
  if (subject.isTikvAlone && name.startsWith('tidb.')) return false;
  if (needs === undefined) return true;
  switch (needs) {
    case 'data':
      return subject.workload.knowsData;
    case 'queries':
      return subject.workload.knowsQueries;
    case 'backups':
      return keepsBackups(subject.plan);
    case 'backup-price':
      return keepsBackups(subject.plan) && subject.plan?.prices.s3 !== undefined;
    case 'tiflash':
      return (sheet.value('tiflash_count')?.mid ?? 0) > 0 || subject.shapes.tiflash.count > 0;
  }
}
