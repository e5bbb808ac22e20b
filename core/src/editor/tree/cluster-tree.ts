/** Builds the rows of the side bar's tree for a cluster: its failure domains, machines, Pods and scenarios. */

import { type TakeDown, takeDownLines } from '../../answers/survive/take-down';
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
import { seenNodes } from '../../model/description/seen-nodes';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { SeenNode } from '../../model/results/report';
import { type TopologyInstance, type TopologyNode, topologyOf } from '../../model/results/topology';

export interface PartRow {
  readonly kind: 'domain' | 'machine' | 'pod' | 'group' | 'scenario';
  readonly label: string;
  readonly detail: string;
  /** `failed` if all of the row's nodes are down, and `warning` if some are. For a scenario, whether it passed. */
  readonly status?: OutcomeStatus;
  readonly verdict?: string;
  /** True if the nodes are down only in a simulation. */
  readonly isSimulated?: boolean;
  /** The value for `--fail` that takes this row down. Absent if the row cannot fail or is already down. */
  readonly fail?: string;
  readonly at?: Position & { readonly path: string };
  readonly children: readonly PartRow[];
}

export interface TreeOptions {
  readonly language: Language;
  /** The line index of each file, by path. */
  readonly lines: ReadonlyMap<string, LineIndex>;
  /** The ids of the instances that a simulation has taken down. */
  readonly down: readonly string[];
  readonly scenarios: readonly TreeScenario[];
  /** The verdict on taking each machine or Pod down now, by the ids of its nodes. */
  readonly takeDowns?: ReadonlyMap<string, TakeDown> | undefined;
}

export interface TreeScenario {
  readonly path: string;
  /** A short description of the scenario. */
  readonly detail: string;
  /**
   * True if `simulate` exits with 0, which allows an outage that the scenario itself ends. This field and the
   * following ones are absent until the scenario has been simulated.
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
  fails: tr('1 of {count} fails'),
  fail: tr('{failed} of {count} fail'),
  down: tr('down'),
  oneDown: tr('{name} is down'),
  someDown: tr('{down} of {count} nodes are down'),
  simulated: tr('Simulated: {what}'),
  keepUp: tr('do not take down'),
  leaving: tr('leaving'),
  gone: tr('removed'),
  disk: tr('disk {share}'),
};

interface Facts extends Pick<TreeOptions, 'takeDowns'> {
  readonly description: Description;
  readonly seen: ReadonlyMap<string, SeenNode>;
  readonly down: ReadonlySet<string>;
  readonly language: Language;
}

/** Returns the rows below a cluster, nested as in the report. A disk's fill is shown only if a dump measured it. */
export function clusterTree(cluster: Cluster, plan: Plan | undefined, options: TreeOptions): PartRow[] {
  const { language, lines } = options;
  const description = describeCluster(cluster, plan);
  const seen = seenNodes(cluster, description);
  const facts: Facts = {
    ...options,
    description,
    seen: new Map(seen.map((node) => [node.id, node])),
    down: new Set([...options.down, ...seen.filter(({ state }) => state === 'down').map(({ id }) => id)]),
    language,
  };
  return [...rowsBelow(topologyOf(cluster, lines), facts), ...scenarioRows(options)];
}

function rowsBelow({ children, instances }: TopologyNode, facts: Facts): PartRow[] {
  return [...children.map((child) => domainRow(child, facts)), ...instances.map((pod) => podRow(pod, facts))];
}

function domainRow(node: TopologyNode, facts: Facts): PartRow {
  const { kind, name, domains } = node;
  const instances = instancesIn(node);
  const address = domains.find((path) => path.startsWith('machine='))?.slice('machine='.length);
  if (address !== undefined) {
    const details = [...(address === name ? [] : [address]), ...contents(instances, facts)];
    return partRow({ kind: 'machine', label: name, children: [] }, instances, domains, details, facts);
  }
  const children = rowsBelow(node, facts);
  const row =
    kind === 'unplaced' || kind === 'unscheduled'
      ? { kind: 'group' as const, label: translate(messages[kind], facts.language), children }
      : { kind: 'domain' as const, label: name, children };
  return partRow(row, instances, domains, roleCounts(instances), facts);
}

function podRow(pod: TopologyInstance, facts: Facts): PartRow {
  const row = { kind: 'pod' as const, label: pod.id, children: [] };
  return partRow(row, [pod], pod.domains, contents([pod], facts), facts);
}

function partRow(
  row: Pick<PartRow, 'kind' | 'label' | 'children'>,
  instances: readonly TopologyInstance[],
  domains: readonly string[],
  details: readonly string[],
  facts: Facts,
): PartRow {
  const down = instances.filter(({ id }) => facts.down.has(id));
  const isDown = down.length === instances.length;
  const fail = isDown ? undefined : domains.find((path) => resolveFailure(facts.description, path).ok);
  // Link the row to a store, because a store's entry has the labels that the row is named after.
  const first = instances.find(({ role }) => role === 'tikv') ?? instances[0];
  const format = formatIn(facts.language);
  const real = down.filter(({ id }) => facts.seen.get(id)?.state === 'down');
  const what = lossText(row.children, down, instances.length, facts.language);
  const loss =
    down.length === 0 ? [] : [real.length < down.length ? format(messages.simulated, { what }) : what];
  const takeDown = row.children.length === 0 ? facts.takeDowns?.get(first?.id ?? '') : undefined;
  const warning = takeDown?.status === 'failed' ? [format(messages.keepUp)] : [];
  return {
    ...row,
    label: sanitizeLine(row.label),
    detail: sanitizeLine([...loss, ...warning, ...details].join(' · ')),
    ...(down.length > 0 && { status: isDown ? 'failed' : 'warning' }),
    ...(down.length > 0 && real.length === 0 && { isSimulated: true }),
    ...(takeDown && { verdict: takeDownLines(takeDown, facts.language).map(sanitizeLine).join('\n') }),
    ...(fail !== undefined && { fail }),
    ...(first && { at: { path: first.path, ...first.at } }),
  };
}

function lossText(
  children: readonly PartRow[],
  down: readonly TopologyInstance[],
  count: number,
  language: Language,
): string {
  const format = formatIn(language);
  if (down.length === count) return format(messages.down);
  const [hit, other] = children.filter(({ status }) => status !== undefined);
  if (hit?.status === 'failed' && other === undefined) return format(messages.oneDown, { name: hit.label });
  const [only, second] = down;
  return only !== undefined && second === undefined
    ? format(messages.oneDown, { name: only.id })
    : format(messages.someDown, { down: down.length, count });
}

/** Returns the roles on a machine or in a Pod, with their states and disk fill from the dumps. */
function contents(instances: readonly TopologyInstance[], { seen, language }: Facts): string[] {
  const shown = instances.flatMap(({ id }) => seen.get(id) ?? []);
  const states = (['leaving', 'gone'] as const).filter((state) => shown.some((one) => one.state === state));
  const fills = shown.flatMap(({ fill }) => fill ?? []);
  const fullest = fills.length === 0 ? [] : [Math.max(...fills)];
  return [
    ...roleCounts(instances).map((text) => text.replace(/^1 /, '')),
    ...states.map((state) => translate(messages[state], language)),
    ...fullest.map((fill) => formatIn(language)(messages.disk, { share: printShare(fill, 'rough') })),
  ];
}

function roleCounts(instances: readonly TopologyInstance[]): string[] {
  return [...groupBy(instances, ({ role }) => role)].map(([role, all]) => `${all.length} ${roleName(role)}`);
}

function instancesIn({ instances, children }: TopologyNode): TopologyInstance[] {
  return [...instances, ...children.flatMap(instancesIn)];
}

function scenarioRows({ scenarios, language }: TreeOptions): PartRow[] {
  if (scenarios.length === 0) return [];
  const format = formatIn(language);
  const children = scenarios.map((scenario) => scenarioRow(scenario, language));
  const row = { kind: 'group' as const, label: format(messages.scenarios), children };
  const count = scenarios.length;
  if (scenarios.some(({ passes }) => passes === undefined)) return [{ ...row, detail: String(count) }];
  const having = (wanted: OutcomeStatus) => children.filter(({ status }) => status === wanted).length;
  const [failed, met] = [having('failed'), having('ok')];
  if (failed > 0)
    return [
      {
        ...row,
        detail: format(failed === 1 ? messages.fails : messages.fail, { count, failed }),
        status: 'failed',
      },
    ];
  const details = [
    ...(met > 0 ? [format(messages.someMet, { count: met })] : []),
    ...(met < count ? [format(messages.someUnchecked, { count: count - met })] : []),
  ];
  return [{ ...row, detail: details.join(' · '), ...(met === count && { status: 'ok' }) }];
}

/** Returns the row of a scenario. A tick means that its expectations are met, even if the headline names an outage. */
function scenarioRow(scenario: TreeScenario, language: Language): PartRow {
  const { path, detail, passes, hasExpectations, verdict } = scenario;
  const standing = passes ? [translate(hasExpectations ? messages.met : messages.unchecked, language)] : [];
  return {
    kind: 'scenario',
    label: sanitizeLine(path.replace(/^.*\/|\.scenario\.ya?ml$/gi, '')),
    detail: sanitizeLine([...standing, verdict ?? detail].join(' · ')),
    ...(passes === false && { status: 'failed' }),
    ...(passes && hasExpectations && { status: 'ok' }),
    ...(verdict !== undefined && { verdict: sanitizeLine(verdict) }),
    at: { path, line: 0, character: 0 },
    children: [],
  };
}
