/** Builds the rows of the side bar's tree for a cluster: its failure domains, machines, Pods and scenarios. */

import { type TakeDown, takeDownLines } from '../../answers/maintenance/take-down';
import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { formatIn, type Language, tr, translate } from '../../base/messages/message';
import { sanitizeLine } from '../../base/messages/sanitize';
import type { LineIndex, Position } from '../../base/text/tree/lines';
import { printShare } from '../../base/units/print';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { seenNodes } from '../../model/disks/seen-nodes';
import type { OutcomeStatus } from '../../model/results/outcome';
import { instancesIn, type TopologyInstance, type TopologyNode } from '../../model/results/picture/topology';
import type { SeenNode } from '../../model/results/report';
import { topologyOf } from '../../present/picture/topology';
import type { AnalysedFile } from '../../workspace/workspace';

/** One row of the tree. A `group` only collects rows, such as the scenarios or the machines without a location. */
export interface PartRow {
  readonly kind: 'domain' | 'machine' | 'pod' | 'group' | 'scenario';
  readonly label: string;
  readonly detail: string;
  /** `failed` if all of the row's nodes are down, and `warning` if some are. For a scenario, whether it passed. */
  readonly status?: OutcomeStatus;
  /** The verdict on taking this machine or Pod down, or the verdict of a scenario. */
  readonly verdict?: string;
  /** True if the nodes are down only in a simulation. */
  readonly isSimulated?: boolean;
  /** The value for `--fail` that takes this row down. Absent if the row cannot fail or is already down. */
  readonly fail?: string;
  /** The position in a file that the row links to. */
  readonly at?: Position & { readonly path: string };
  readonly children: readonly PartRow[];
}

export interface TreeOptions {
  readonly language: Language;
  /** The line index of each file, by path. */
  readonly lines: ReadonlyMap<string, LineIndex>;
  /** With these, the rows of an overlay lead to the lines that the user wrote. */
  readonly files?: readonly AnalysedFile[];
  /** The ids of the instances that a simulation has taken down. */
  readonly down: readonly string[];
  /** The ids of those that it has cut off from the majority. */
  readonly cutOff?: readonly string[];
  readonly scenarios: readonly TreeScenario[];
  /** The verdict on taking each machine or Pod down now, keyed by the id of each node on it. */
  readonly takeDowns?: ReadonlyMap<string, TakeDown> | undefined;
}

export interface TreeScenario {
  readonly path: string;
  /** A short description of the scenario. */
  readonly detail: string;
  /**
   * True if the `simulate` command exits with 0. A scenario can pass despite an outage, if one of its own steps ends
   * the outage. This field and the next two are absent until the scenario has been simulated.
   */
  readonly passes?: boolean;
  readonly hasExpectations?: boolean;
  readonly verdict?: string;
}

const messages = {
  unplaced: tr('Location unknown'),
  unscheduled: tr('Pods'),
  scenarios: tr('Scenarios'),
  met: tr('Expectations met'),
  unchecked: tr('No expectations'),
  someMet: tr('{count} as expected'),
  someUnchecked: tr('{count} without expectations'),
  oneFails: tr('1 of {count} fails'),
  severalFail: tr('{failed} of {count} fail'),
  down: tr('down'),
  oneDown: tr('{name} is down'),
  someDown: tr('{down} of {count} nodes are down'),
  cutOff: tr('cut off'),
  someCutOff: tr('{cutOff} of {count} nodes are cut off'),
  simulated: tr('Simulated: {what}'),
  keepUp: tr('do not take down'),
  leaving: tr('leaving'),
  gone: tr('removed'),
  disk: tr('disk {share}'),
};

interface TreeContext extends Pick<TreeOptions, 'takeDowns' | 'cutOff'> {
  readonly described: Description;
  /** The state and disk fill of each node according to the dumps, by id. */
  readonly observed: ReadonlyMap<string, SeenNode>;
  /** The ids of the nodes that are down, in reality or in a simulation. */
  readonly down: ReadonlySet<string>;
  readonly language: Language;
}

/** Returns the rows below a cluster, nested as in the report. A disk's fill is shown only if a dump measured it. */
export function clusterTree(cluster: Cluster, plan: Plan | undefined, options: TreeOptions): PartRow[] {
  const { language, lines } = options;
  const described = describeCluster(cluster, plan);
  const observedNodes = seenNodes(cluster, described);
  const context: TreeContext = {
    ...options,
    described,
    observed: new Map(observedNodes.map((node) => [node.id, node])),
    down: new Set([
      ...options.down,
      ...observedNodes.filter(({ state }) => state === 'down').map(({ id }) => id),
    ]),
    language,
  };
  return [
    ...rowsBelow(topologyOf(cluster, lines, described, options.files), context),
    ...scenarioRows(options),
  ];
}

function rowsBelow({ children, instances }: TopologyNode, context: TreeContext): PartRow[] {
  return [
    ...children.map((child) => domainRow(child, context)),
    ...instances.map((pod) => podRow(pod, context)),
  ];
}

/** Returns the row of a failure domain or a machine. `branch.domains` holds its paths, such as `zone=z1`. */
function domainRow(branch: TopologyNode, context: TreeContext): PartRow {
  const { kind, name, domains } = branch;
  const instances = instancesIn(branch);
  const machineAddress = domains.find((path) => path.startsWith('machine='))?.slice('machine='.length);
  if (machineAddress !== undefined) {
    const details = [
      ...(machineAddress === name ? [] : [machineAddress]),
      ...contentTexts(instances, context),
    ];
    return completeRow({ kind: 'machine', label: name, children: [] }, instances, domains, details, context);
  }
  const children = rowsBelow(branch, context);
  const row =
    kind === 'unplaced' || kind === 'unscheduled'
      ? { kind: 'group' as const, label: translate(messages[kind], context.language), children }
      : { kind: 'domain' as const, label: name, children };
  return completeRow(row, instances, domains, roleCounts(instances), context);
}

function podRow(pod: TopologyInstance, context: TreeContext): PartRow {
  const row = { kind: 'pod' as const, label: pod.id, children: [] };
  return completeRow(row, [pod], pod.domains, contentTexts([pod], context), context);
}

/** Adds the status, the details and the link to the row of a domain, a machine or a Pod. */
function completeRow(
  row: Pick<PartRow, 'kind' | 'label' | 'children'>,
  instances: readonly TopologyInstance[],
  domainPaths: readonly string[],
  details: readonly string[],
  context: TreeContext,
): PartRow {
  const down = instances.filter(({ id }) => context.down.has(id));
  const isAllDown = down.length === instances.length;
  const fail = isAllDown ? undefined : domainPaths.find((path) => resolveFailure(context.described, path).ok);
  // Link the row to a store, because a store's entry has the labels that the row is named after.
  const linkedInstance = instances.find(({ role }) => role === 'tikv') ?? instances[0];
  const format = formatIn(context.language);
  const reallyDown = down.filter(({ id }) => context.observed.get(id)?.state === 'down');
  const lossDescription = lossText(row.children, down, instances.length, context.language);
  const loss =
    down.length === 0
      ? []
      : [
          reallyDown.length < down.length
            ? format(messages.simulated, { what: lossDescription })
            : lossDescription,
        ];
  const cutOff = instances.filter(({ id }) => context.cutOff?.includes(id)).length;
  const count = instances.length;
  const cutText = format(cutOff === count ? messages.cutOff : messages.someCutOff, { cutOff, count });
  if (cutOff > 0) loss.push(format(messages.simulated, { what: cutText }));
  const silent = down.length + cutOff;
  // Only a machine or a Pod, which has no child rows, gets a verdict on taking it down.
  const takeDown = row.children.length === 0 ? context.takeDowns?.get(linkedInstance?.id ?? '') : undefined;
  const warning = takeDown?.status === 'failed' ? [format(messages.keepUp)] : [];
  return {
    ...row,
    label: sanitizeLine(row.label),
    detail: sanitizeLine([...loss, ...warning, ...details].join(' · ')),
    ...(silent > 0 && { status: silent >= count ? 'failed' : 'warning' }),
    ...(silent > 0 && reallyDown.length === 0 && { isSimulated: true }),
    ...(takeDown && { verdict: takeDownLines(takeDown, context.language).map(sanitizeLine).join('\n') }),
    ...(fail !== undefined && { fail }),
    ...(linkedInstance && { at: { path: linkedInstance.path, ...linkedInstance.at } }),
  };
}

/**
 * Describes what is down in a row. If only one child row or one instance is down, the text names it. Otherwise the text
 * gives a count.
 */
function lossText(
  children: readonly PartRow[],
  down: readonly TopologyInstance[],
  instanceCount: number,
  language: Language,
): string {
  const format = formatIn(language);
  if (down.length === instanceCount) return format(messages.down);
  const [affectedChild, secondAffectedChild] = children.filter(({ status }) => status !== undefined);
  if (affectedChild?.status === 'failed' && secondAffectedChild === undefined)
    return format(messages.oneDown, { name: affectedChild.label });
  const [firstDown, secondDown] = down;
  return firstDown !== undefined && secondDown === undefined
    ? format(messages.oneDown, { name: firstDown.id })
    : format(messages.someDown, { down: down.length, count: instanceCount });
}

/** Returns the roles on a machine or in a Pod, with their states and disk fill from the dumps. */
function contentTexts(instances: readonly TopologyInstance[], { observed, language }: TreeContext): string[] {
  const observedNodes = instances.flatMap(({ id }) => observed.get(id) ?? []);
  const states = (['leaving', 'gone'] as const).filter((state) =>
    observedNodes.some((node) => node.state === state),
  );
  const fills = observedNodes.flatMap(({ fill }) => fill ?? []);
  const fullest = fills.length === 0 ? [] : [Math.max(...fills)];
  return [
    ...roleCounts(instances).map((text) => text.replace(/^1 /, '')),
    ...states.map((state) => translate(messages[state], language)),
    ...fullest.map((fill) => formatIn(language)(messages.disk, { share: printShare(fill, 'rough') })),
  ];
}

function roleCounts(instances: readonly TopologyInstance[]): string[] {
  return [...groupBy(instances, ({ role }) => role)].map(
    ([role, ofRole]) => `${ofRole.length} ${roleName(role)}`,
  );
}

function scenarioRows({ scenarios, language }: TreeOptions): PartRow[] {
  if (scenarios.length === 0) return [];
  const format = formatIn(language);
  const children = scenarios.map((scenario) => scenarioRow(scenario, language));
  const row = { kind: 'group' as const, label: format(messages.scenarios), children };
  const count = scenarios.length;
  if (scenarios.some(({ passes }) => passes === undefined)) return [{ ...row, detail: String(count) }];
  const countWithStatus = (wanted: OutcomeStatus) =>
    children.filter(({ status }) => status === wanted).length;
  const [failed, met] = [countWithStatus('failed'), countWithStatus('ok')];
  if (failed > 0)
    return [
      {
        ...row,
        detail: format(failed === 1 ? messages.oneFails : messages.severalFail, { count, failed }),
        status: 'failed',
      },
    ];
  const details = [
    ...(met > 0 ? [format(messages.someMet, { count: met })] : []),
    ...(met < count ? [format(messages.someUnchecked, { count: count - met })] : []),
  ];
  return [{ ...row, detail: details.join(' · '), ...(met === count && { status: 'ok' }) }];
}

/** Returns the row of a scenario. A ✓ means that its expectations are met, even if the headline names an outage. */
function scenarioRow(scenario: TreeScenario, language: Language): PartRow {
  const { path, detail, passes, hasExpectations, verdict } = scenario;
  const expectationsText = passes
    ? [translate(hasExpectations ? messages.met : messages.unchecked, language)]
    : [];
  return {
    kind: 'scenario',
    label: sanitizeLine(path.replace(/^.*\/|\.scenario\.ya?ml$/gi, '')),
    detail: sanitizeLine([...expectationsText, verdict ?? detail].join(' · ')),
    ...(passes === false && { status: 'failed' }),
    ...(passes && hasExpectations && { status: 'ok' }),
    ...(verdict !== undefined && { verdict: sanitizeLine(verdict) }),
    at: { path, line: 0, character: 0 },
    children: [],
  };
}
