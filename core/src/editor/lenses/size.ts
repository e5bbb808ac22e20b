/**
 * Builds the row of lenses above a section of a topology: its node count, its disk or CPU, and its memory. A figure
 * is the content of one lens. A problem is a figure with the status `warning` or `failed`.
 */

import { unreadForCounts, unreadHeadlines } from '../../answers/conditions/unread';
import { sizingForLenses } from '../../answers/size/listed';
import { periodOf } from '../../answers/size/schedule/period';
import type { Role } from '../../base/facts/roles';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { absolute } from '../../base/text/tree/place';
import type { Cluster, FileSection, Instance } from '../../input/cluster/cluster';
import { withMonitorPods } from '../../input/formats/operator/monitors';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { headlineOf, statusMarks } from '../../model/results/outcome';
import { componentOf } from '../../model/sizing/components';
import { knowsLoad } from '../../model/sizing/demand';
import { diskFigures, memoryFigures, nodesWithOwnMemory } from './budgets';
import { countFigures, cpuFigures, kindNames } from './count';
import { isFailedOrWarning, type LensContext, type LensFigure, optional, withMark } from './figure';
import { hasSlowHoldings, holdingFigures, lensHoldings } from './holds';
import { idleMemoryFigures } from './idle-memory';
import { bucketFigures, cacheFigures } from './s3';
import { waitFigures } from './waits';

/** The lenses of one section. Their titles include the marks, such as ✓. */
export interface SizeRow {
  readonly section: FileSection;
  readonly figures: readonly LensFigure[];
  /** The row's worst problem with its mark, shown on the line of the section's key. */
  readonly note?: { readonly status: 'warning' | 'failed'; readonly text: string };
}

const messages = {
  named: tr('{name}: {text}'),
  enough: tr('{present} {name} are enough'),
};

const rolesWithLenses: readonly Role[] = ['pd', 'tidb', 'tikv', 'tiflash', 'ticdc', 'tiproxy', 'monitoring'];

const rolesWithHoldings: readonly Role[] = ['tidb', 'tikv', 'tiflash'];

/** Returns a row for each section that has figures. PD and monitoring have a row only if there is a problem. */
export function sizeLenses(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  {
    today,
    isQuick = false,
    saving,
    option,
  }: Partial<Pick<LensContext, 'today' | 'isQuick' | 'saving' | 'option'>> = {},
): SizeRow[] {
  const described = describeCluster(cluster, plan);
  const context = {
    described,
    language,
    format: formatIn(language),
    today: periodOf(described, { today }).today,
    isQuick,
    holdings: isQuick && hasSlowHoldings(cluster) ? [] : lensHoldings(cluster, plan, language),
    saving,
    option,
  };
  // The Pods of a TidbMonitor are added, so that its section gets a row too.
  const clusterWithMonitors = withMonitorPods(cluster);
  return clusterWithMonitors.sections
    .filter(({ role }) => rolesWithLenses.includes(role))
    .flatMap((section) => rowsOf(context, section, nodesIn(clusterWithMonitors, section)));
}

/** Returns the nodes of a section. Stores that are only in a dump belong to the first section of their role. */
export function nodesIn({ instances, sections }: Cluster, section: FileSection): Instance[] {
  // `sections` may not be in file order: a TidbCluster that joins another one can be written above it.
  const sectionsOfRole = sections
    .filter(({ role }) => role === section.role)
    .sort((one, other) => absolute(one.key).from - absolute(other.key).from);
  const nodesOfRole = instances.filter(({ role }) => role === section.role);
  if (sectionsOfRole.length === 1) return nodesOfRole;
  const matchesByNameAndFile = (node: Instance, { name, key }: FileSection) =>
    node.section === name && node.place.block.path === key.block.path;
  // One file can hold several TidbClusters, whose sections have the same name. A node belongs to the nearest such
  // section above it.
  const sectionOf = (node: Instance) => {
    const matchingSections = sectionsOfRole.filter((candidate) => matchesByNameAndFile(node, candidate));
    return (
      matchingSections.findLast(({ key }) => absolute(key).from <= absolute(node.place).to) ??
      matchingSections[0] ??
      sectionsOfRole[0]
    );
  };
  return nodesOfRole.filter((node) => sectionOf(node) === section);
}

function rowsOf(context: LensContext, section: FileSection, nodes: readonly Instance[]): SizeRow[] {
  const unread = unreadForCounts(context.described.demand.subject.plan);
  if (unread !== undefined) {
    const { headline, short = headline } = headlineOf('unknown', ...unreadHeadlines(unread));
    const figures = withMarks([{ status: 'unknown', titles: [render(short, context.language)] }]);
    return section.role === 'pd' || section.role === 'monitoring' ? [] : [{ section, figures }];
  }
  const isOnS3 = nodes.some(({ tiflashMode = 'coupled' }) => tiflashMode !== 'coupled');
  const own = isOnS3 ? s3Figures(context, nodes) : figuresOf(context, section.role, nodes);
  // The waits come second, so that a narrow editor shows them.
  const waits = section.role === 'tidb' ? waitFigures(context) : [];
  const figures = own.toSpliced(1, 0, ...(own.some(isFailedOrWarning) ? waits.map(optional) : waits));
  const worst = figures.find(({ status }) => status === 'failed') ?? figures.find(isFailedOrWarning);
  if (worst === undefined) {
    const needsNoRow = figures.length === 0 || section.role === 'pd' || section.role === 'monitoring';
    return needsNoRow ? [] : [{ section, figures: withMarks(figures) }];
  }
  const status = worst.status === 'failed' ? 'failed' : 'warning';
  const text = `${statusMarks[status]} ${worst.note ?? worst.titles[0]}`;
  // Problems come first. The first figure is the node count, which is dropped to make room if it only says "enough".
  const otherFigures = figures.filter(
    (figure) => !isFailedOrWarning(figure) && (figure !== figures[0] || figure.status !== 'ok'),
  );
  return [
    {
      section,
      figures: withMarks([...figures.filter(isFailedOrWarning), ...otherFigures]),
      ...(worst.note !== '' && { note: { status, text } }),
    },
  ];
}

/** Returns the figures for nodes of one component. If their load is unknown, these are their problems and what they hold. */
function figuresOf(context: LensContext, role: Role, nodes: readonly Instance[]): LensFigure[] {
  const component = componentOf(nodes[0] ?? { role });
  const order = sizingForLenses(context.described).orders.find((one) => one.component === component);
  const countLenses = component === undefined ? [] : countFigures(context, component, nodes.length);
  // `because` is the resource that decides the node count. `short` is null if the present nodes are enough.
  const isShortOfDisks = order?.because === 'disk-space' && order.short !== null;
  const diskLenses = diskFigures(context, nodes)
    .filter((disk) => role === 'tikv' || role === 'tiflash' || isFailedOrWarning(disk))
    // If the count lens already marks the lack of disk space, the disk lens does not mark it again.
    .map((disk) =>
      isShortOfDisks && (disk.status === 'warning' || disk.status === countLenses[0]?.status)
        ? { ...disk, status: undefined }
        : disk,
    );
  const memoryNodes = nodesWithOwnMemory(context.described, nodes);
  // Only TiKV's memory always stays on its line.
  const spared = (figure: LensFigure) =>
    role === 'tikv' || isFailedOrWarning(figure) ? figure : optional(figure);
  const idleMemory = () => idleMemoryFigures(context, memoryNodes);
  const loaded = memoryFigures(context, memoryNodes);
  const memoryLenses = (loaded.length === 0 && role === 'tikv' ? idleMemory() : loaded).map(spared);
  const budgetLenses = [...diskLenses, ...memoryLenses];
  // TiKV's line always has its storage, too.
  const unlessStorage = (figure: LensFigure) =>
    role === 'tikv' && figure.about === 'data' && diskLenses.length === 0 ? figure : optional(figure);
  const holdings =
    component === undefined || nodes.length === 0 ? [] : holdingFigures(context, component, nodes.length);
  if (component !== undefined && knowsLoad(context.described.demand, component)) {
    const cpuLenses = role === 'tidb' ? cpuFigures(context, component) : [];
    return [...countLenses, ...cpuLenses, ...holdings.map(unlessStorage), ...budgetLenses];
  }
  const problems = [...countLenses, ...budgetLenses].filter(isFailedOrWarning);
  const showsMemory = rolesWithHoldings.includes(role) && !memoryLenses.some(isFailedOrWarning);
  return [
    ...problems,
    ...holdings.map((figure, index) =>
      index === 0 && (problems.length === 0 || (role === 'tikv' && !diskLenses.some(isFailedOrWarning)))
        ? figure
        : optional(figure),
    ),
    ...(showsMemory ? idleMemory().map(spared) : []),
  ];
}

/** Returns one row of figures for Write Nodes and Compute Nodes. Each problem names the kind of node that has it. */
function s3Figures(context: LensContext, nodes: readonly Instance[]): LensFigure[] {
  const { format } = context;
  const kinds = (['write', 'compute'] as const).flatMap((kind) => {
    const nodesOfKind = nodes.filter(({ tiflashMode }) => tiflashMode === kind);
    return nodesOfKind.length === 0
      ? []
      : [{ kind, nodesOfKind, counts: countFigures(context, `tiflash-${kind}`, nodesOfKind.length) }];
  });
  const problems = kinds.flatMap(({ kind, nodesOfKind }) => {
    const name = format(kindNames[`tiflash-${kind}`][1]);
    const withKindName = (text: string) => format(messages.named, { name, text });
    return figuresOf(context, 'tiflash', nodesOfKind)
      .filter(isFailedOrWarning)
      .map((figure) => ({
        ...figure,
        titles: kinds.length === 1 || figure.namesNodes ? figure.titles : figure.titles.map(withKindName),
        note: figure.note && kinds.length > 1 ? withKindName(figure.note) : figure.note,
      }));
  });
  const sufficient = kinds.flatMap(({ counts }) => counts.filter(({ status }) => status === 'ok'));
  const enough: LensFigure[] =
    sufficient.length > 1
      ? [{ status: 'ok', titles: [format(messages.enough, { present: nodes.length, name: 'TiFlash' })] }]
      : sufficient;
  const storageFigures = kinds.flatMap(({ kind, nodesOfKind }) => [
    ...(kind === 'write' ? bucketFigures(context, nodesOfKind) : cacheFigures(context)),
    ...holdingFigures(context, `tiflash-${kind}`, nodesOfKind.length),
  ]);
  const memory = storageFigures.some(({ about }) => about) ? idleMemoryFigures(context, nodes) : [];
  if (problems.length === 0) return [...enough, ...storageFigures, ...memory.map(optional)];
  // Keep the two worst problems, because a line has no room for more.
  const worst = problems
    .sort((a, b) => Number(b.status === 'failed') - Number(a.status === 'failed'))
    .slice(0, 2);
  return [...worst, ...storageFigures.map(optional)];
}

/**
 * Adds a mark to each figure whose status is not `ok`. If there is no such figure, the first `ok` figure gets a ✓.
 */
function withMarks(figures: readonly LensFigure[]): LensFigure[] {
  const notOk = figures.filter(({ status }) => status !== undefined && status !== 'ok');
  const figuresToMark = notOk.length > 0 ? notOk : [figures.find(({ status }) => status === 'ok')];
  return figures.map((figure) =>
    figuresToMark.includes(figure) ? withMark(figure, statusMarks[figure.status ?? 'unknown']) : figure,
  );
}
