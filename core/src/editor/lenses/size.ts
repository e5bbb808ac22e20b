/** Builds the row of lenses above a section of a topology: its node count, its disk or CPU, and its memory. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { isDoubtful, safeCountsOf } from '../../answers/size/lasting';
import { countsOf } from '../../answers/size/listed';
import type { Role } from '../../base/facts/roles';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { absolute } from '../../base/text/tree/place';
import type { Cluster, Instance, Section } from '../../input/cluster/cluster';
import { withMonitorPods } from '../../input/formats/operator/monitors';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { statusMarks } from '../../model/results/outcome';
import { componentOf } from '../../model/sizing/components';
import { knowsLoad } from '../../model/sizing/demand';
import { diskFigures, memoryFigures } from './budgets';
import { countFigures, cpuFigures } from './count';
import { isBad, type LensContext, type LensFigure, type LensSafeCount } from './figure';
import { bucketFigures, cacheFigures } from './s3';

/** The lenses of one section. Their titles include the status marks. */
export interface SizeRow {
  readonly section: Section;
  readonly figures: readonly LensFigure[];
  /** The row's worst problem with its mark, shown on the line of the section's key. */
  readonly note?: { readonly status: 'warning' | 'failed'; readonly text: string };
}

const messages = {
  kind: tr('{count} {name}'),
  named: tr('{name}: {text}'),
  enough: tr('{present} are enough'),
};

/** The names from TiFlash's documentation, which are not translated. */
const kindNames = { write: 'Write', compute: 'Compute' } as const;

const roles: readonly Role[] = ['pd', 'tidb', 'tikv', 'tiflash', 'ticdc', 'tiproxy', 'monitoring'];

/** Returns a row for each section that has an answer. PD and monitoring have a row only if there is a problem. */
export function sizeLenses(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  today?: string,
  safeCounts: readonly LensSafeCount[] = [],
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

/** Returns the safe counts for `sizeLenses` that exceed the middle estimate. This is slow: it judges all futures. */
export function lensSafeCounts(cluster: Cluster, plan: Plan | undefined): LensSafeCount[] {
  const described = describeCluster(cluster, plan);
  const { orders } = countsOf(described);
  return safeCountsOf(described, orders, usualHorizon)
    .filter(({ mid, safe }) => safe > mid)
    .map((one) => ({ isDoubtful: isDoubtful(described, orders, usualHorizon), ...one }));
}

/** Returns the nodes of a section. Stores that are only in a dump belong to the first section of their role. */
export function nodesIn({ instances, sections }: Cluster, section: Section): Instance[] {
  // Sort by position, because a TidbCluster that joins another may come first in the file.
  const alike = sections
    .filter(({ role }) => role === section.role)
    .sort((one, other) => absolute(one.key).from - absolute(other.key).from);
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
  const isOnS3 = nodes.some(({ tiflashMode = 'coupled' }) => tiflashMode !== 'coupled');
  const figures = isOnS3 ? s3Figures(context, nodes) : figuresOf(context, section.role, nodes);
  const worst = figures.find(({ status }) => status === 'failed') ?? figures.find(isBad);
  if (worst === undefined) {
    const isQuiet = figures.length === 0 || section.role === 'pd' || section.role === 'monitoring';
    return isQuiet ? [] : [{ section, figures: marked(figures) }];
  }
  const status = worst.status === 'failed' ? 'failed' : 'warning';
  const text = `${statusMarks[status]} ${worst.note ?? worst.titles[0]}`;
  // Problems come first. A count lens that says "enough" is dropped to make room for them.
  const rest = figures.filter((one) => !isBad(one) && (one !== figures[0] || one.status !== 'ok'));
  return [{ section, figures: marked([...figures.filter(isBad), ...rest]), note: { status, text } }];
}

/** Returns the figures for nodes of one component. If their load is unknown, only problems are returned. */
function figuresOf(context: LensContext, role: Role, nodes: readonly Instance[]): LensFigure[] {
  const component = componentOf(nodes[0] ?? { role });
  const order = countsOf(context.described).orders.find((one) => one.component === component);
  const counts = component === undefined ? [] : countFigures(context, component, nodes.length);
  const isShortOfDisks = order?.because === 'disk-space' && order.short !== null;
  const disks = diskFigures(context, nodes)
    .filter((disk) => role === 'tikv' || role === 'tiflash' || isBad(disk))
    // If the count lens already marks the lack of disk space, the disk lens does not mark it again.
    .map((disk) =>
      isShortOfDisks && disk.status === counts[0]?.status ? { ...disk, status: undefined } : disk,
    );
  const budgets = [...disks, ...memoryFigures(context, nodes)];
  if (component === undefined || !knowsLoad(context.described.demand, component))
    return [...counts, ...budgets].filter(isBad);
  return [...counts, ...(role === 'tidb' ? cpuFigures(context, component) : []), ...budgets];
}

/** Returns one row of figures for Write Nodes and Compute Nodes. Each problem names the kind of node that has it. */
function s3Figures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { format, language } = context;
  const kinds = (['write', 'compute'] as const).flatMap((kind) => {
    const own = nodes.filter(({ tiflashMode }) => tiflashMode === kind);
    return own.length === 0 ? [] : [{ kind, name: kindNames[kind], own }];
  });
  const bad = kinds.flatMap(({ name, own }) => {
    const named = (text: string) => format(messages.named, { name, text });
    return figuresOf(context, 'tiflash', own)
      .filter(isBad)
      .map((one) => ({ ...one, titles: one.titles.map(named), note: one.note && named(one.note) }));
  });
  const enough = kinds
    .filter(({ kind, own }) => countFigures(context, `tiflash-${kind}`, own.length)[0]?.status === 'ok')
    .map(({ name, own }) => format(messages.kind, { count: own.length, name }));
  const title = format(messages.enough, { present: enough.join(punctuation(language).comma) });
  const data = kinds.flatMap(({ kind, own }) =>
    kind === 'write' ? bucketFigures(context, own) : cacheFigures(context),
  );
  if (bad.length === 0) return enough.length === 0 ? data : [{ status: 'ok', titles: [title] }, ...data];
  // A line has room for two problems. An empty shortest title allows the lenses of the data to be hidden.
  const worst = bad.sort((a, b) => Number(b.status === 'failed') - Number(a.status === 'failed')).slice(0, 2);
  return [...worst, ...data.map((one) => ({ ...one, titles: [...one.titles, ''] }))];
}

/** Adds a mark to each figure whose status is not `ok`. If there is none, the first `ok` figure gets a tick. */
function marked(figures: readonly LensFigure[]): LensFigure[] {
  const troubled = figures.filter(({ status }) => status !== undefined && status !== 'ok');
  const shown = troubled.length > 0 ? troubled : [figures.find(({ status }) => status === 'ok')];
  return figures.map((figure) => {
    if (!shown.includes(figure)) return figure;
    const mark = statusMarks[figure.status ?? 'unknown'];
    return { ...figure, titles: figure.titles.map((title) => `${mark} ${title}`) };
  });
}
