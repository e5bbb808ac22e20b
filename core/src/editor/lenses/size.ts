/** The lenses above each section of a topology: its count, its disk and its memory, in that order. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { type SafeCount, safeCountsOf } from '../../answers/size/lasting';
import { countsOf } from '../../answers/size/listed';
import type { Role } from '../../base/facts/roles';
import { formatIn, type Language } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import type { Cluster, Instance, Section } from '../../input/cluster/cluster';
import { withMonitorPods } from '../../input/formats/operator/monitors';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { statusMarks } from '../../model/results/outcome';
import { componentOf } from '../../model/sizing/components';
import { diskFigures, memoryFigures } from './budgets';
import { countFigure, cpuFigures } from './count';
import type { LensContext, LensFigure } from './figure';
import { type Kinds, kindNames, s3Figures } from './s3';

/** One row of lenses. Their titles have their marks. */
export interface SizeRow {
  readonly section: Section;
  /** What it stands above: the section's key, or the first node of a kind of TiFlash. */
  readonly at: Place;
  readonly figures: readonly LensFigure[];
}

const roles: readonly Role[] = ['pd', 'tidb', 'tikv', 'tiflash', 'ticdc', 'tiproxy', 'monitoring'];

/** The rows of all sections. A topology of which neither load nor hardware is known has none. */
export function sizeLenses(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  today?: string,
  safeCounts: readonly SafeCount[] = [],
): SizeRow[] {
  const hasHardware = ({ resources }: Instance) =>
    (resources.diskBytes ?? resources.memoryBytes) !== undefined;
  if (plan === undefined && cluster.running === undefined && !cluster.instances.some(hasHardware)) return [];
  const context = {
    described: describeCluster(cluster, plan),
    language,
    format: formatIn(language),
    today,
    safeCounts,
  };
  const sized = withMonitorPods(cluster);
  return sized.sections
    .filter(({ role }) => roles.includes(role))
    .flatMap((section) => rowsOf(context, section, nodesIn(sized, section)));
}

/** Returns the safe counts for `sizeLenses`, where they differ from the middle ones. It judges all futures. */
export function lensSafeCounts(cluster: Cluster, plan: Plan | undefined): SafeCount[] {
  const described = describeCluster(cluster, plan);
  const all = safeCountsOf(described, countsOf(described).orders, usualHorizon);
  return all.filter(({ mid, safe }) => safe > mid);
}

/** The nodes that a section describes. Stores that only a dump knows count for the first section of their role. */
export function nodesIn({ instances, sections }: Cluster, section: Section): Instance[] {
  const alike = sections.filter(({ role }) => role === section.role);
  const ofRole = instances.filter(({ role }) => role === section.role);
  if (alike.length === 1) return ofRole;
  const isIn = (node: Instance, { name, key }: Section) =>
    node.section === name && node.place.block.path === key.block.path;
  // One file can hold several TidbClusters, whose sections have the same name.
  const sectionOf = (node: Instance) => {
    const named = alike.filter((one) => isIn(node, one));
    return named.findLast(({ key }) => absolute(key).from <= absolute(node.place).to) ?? named[0] ?? alike[0];
  };
  return ofRole.filter((node) => sectionOf(node) === section);
}

function rowsOf(context: LensContext, section: Section, nodes: readonly Instance[]): SizeRow[] {
  const kinds: Kinds = (['write', 'compute'] as const)
    .map((kind) => [kind, nodes.filter(({ tiflashMode }) => tiflashMode === kind)] as const)
    .filter(([, own]) => own.length > 0);
  if (kinds.length === 0)
    return [{ section, at: section.key, figures: marked(figuresOf(context, section.role, nodes)) }];
  const ofKinds = kinds.map(([kind, own]) => {
    const [count, ...budgets] = figuresOf(context, 'tiflash', own);
    const isCounted = countsOf(context.described).orders.some(
      ({ component, because }) => component === `tiflash-${kind}` && because !== null,
    );
    const named = isCounted
      ? { ...count, titles: count.titles.map((title) => `${kindNames[kind]}: ${title}`) }
      : { titles: [`${kindNames[kind]} Node`] };
    const judged = [...(isCounted ? [count] : []), ...budgets].map(({ status = 'unknown' }) => status);
    return { section, at: own[0]?.place ?? section.key, figures: [named, ...budgets], judged };
  });
  // The section's own mark sums up those of its kinds.
  const below = ofKinds.flatMap(({ judged }) => judged);
  const status = (['failed', 'warning', 'unknown', 'ok'] as const).find((one) => below.includes(one));
  const figures = s3Figures(context, kinds).map((figure, at) => (at === 0 ? { ...figure, status } : figure));
  return [{ section, at: section.key, figures }, ...ofKinds].map((row) => ({
    section,
    at: row.at,
    figures: marked(row.figures),
  }));
}

function figuresOf(
  context: LensContext,
  role: Role,
  nodes: readonly Instance[],
): [LensFigure, ...LensFigure[]] {
  const component = componentOf(nodes[0] ?? { role });
  const count = countFigure(context, component, nodes.length);
  const order = countsOf(context.described).orders.find((one) => one.component === component);
  const isShortOfDisks = order?.because === 'disk-space' && order.short !== null;
  return [
    count,
    ...(component === 'tidb' || component === 'tiflash-compute' ? cpuFigures(context, component) : []),
    // One shortage gets one mark.
    ...diskFigures(context, nodes).map((disk) =>
      isShortOfDisks && disk.status === count.status ? { ...disk, status: undefined } : disk,
    ),
    ...memoryFigures(context, nodes),
  ];
}

/** Each figure that is not well has its mark. A row without such a figure has one tick, or a `?` if nothing was judged. */
function marked(figures: readonly LensFigure[]): LensFigure[] {
  const troubled = figures.filter(({ status }) => status !== undefined && status !== 'ok');
  const shown =
    troubled.length > 0 ? troubled : [figures.find(({ status }) => status === 'ok') ?? figures[0]];
  return figures.map((figure) => {
    if (!shown.includes(figure)) return figure;
    const mark = statusMarks[figure.status ?? 'unknown'];
    return { ...figure, titles: figure.titles.map((title) => `${mark} ${title}`) };
  });
}
