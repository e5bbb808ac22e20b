/** Asks the scheduler's engine where the Pods of a cluster may run, on the listed Nodes or on assumed ones. */

import { cached, groupBy } from '../../../base/collections/maps';
import { remembered, rememberedOver } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Role } from '../../../base/facts/roles';
import type { Place } from '../../../base/text/tree/node';
import type { SchedulingProblem } from '../../../engines/scheduler/bounds';
import { evenPlacement } from '../../../engines/scheduler/even-placement';
import { isByHost, refusalOfEmpty } from '../../../engines/scheduler/filters';
import {
  hostnameKey,
  type KubernetesNode,
  type KubernetesNodeGroup,
  type Pod,
  type PodTerm,
  type SchedulingRefusal,
} from '../../../engines/scheduler/model';
import type { CountRange, PodBatch, SchedulingOutcome, ZoneCount } from '../../../engines/scheduler/outcome';
import { groupNodes, outcomesOf } from '../../../engines/scheduler/outcomes';
import { furthestRefusal } from '../../../engines/scheduler/search';
import { allows, selects } from '../../../engines/scheduler/selectors';
import type { KubernetesIdentity } from '../../cluster/cluster';
import { realValue } from '../../cluster/node-locations';
import type { AffinityTerm, Constraints, PodSet, WrittenRequirement } from '../../cluster/pod-set';
import { dealByWeight, isZoneKey, isZoneSpread, tidbScheduler, topologiesOf } from './scheduling';

export const zoneKey = 'topology.kubernetes.io/zone';

/** The names that stand for the zones of a manifest until the plan's `sites` names them. */
export const unnamedZones = ['zone-a', 'zone-b', 'zone-c'];

/** TiDB Operator creates a component's Pods once those before it run. All other components come last. */
const startOrder: readonly Role[] = ['pd', 'tikv', 'tidb'];

/** Returns the zone of a Node, or the empty string. */
export const zoneOfNode = remembered(
  ({ labels }: KubernetesNode): string =>
    realValue('zone', (key) => labels.get(key)) ?? [...labels].find(([key]) => isZoneKey(key))?.[1] ?? '',
);

/** Returns the requirements that list the zones of a set. It returns none if the Pods may also use other zones. */
export function zoneListsOf({ constraints, spec }: PodSet): WrittenRequirement[] {
  for (const terms of [topologiesOf(spec).map(({ labels }) => labels), constraints.allowedNodes]) {
    const lists = terms.flatMap(
      (term) => term.find(({ key, operator }) => isZoneKey(key) && operator === 'In') ?? [],
    );
    if (lists.length > 0 && lists.length === terms.length) return lists;
  }
  return [];
}

/** Returns the place of a constraint whose effect the engine cannot tell, such as an affinity to another application. */
export function unknownConstraintOf({ constraints }: PodSet, sets: readonly PodSet[]): Place | undefined {
  const { scheduler, affinity, antiAffinity, spread } = constraints;
  if (scheduler && scheduler.text !== tidbScheduler) return scheduler;
  const term = [...affinity, ...antiAffinity, ...spread].find(({ isUndecided }) => isUndecided);
  const isToOthers = (one: AffinityTerm) => one.onlyIn || !sets.some((set) => selects(one, set.constraints));
  return (term ?? affinity.find(isToOthers))?.at;
}

/** Returns what holds for a set's Pods in every placement. It is undefined for an empty set or an unknown constraint. */
export function podOutcomeOf(
  kubernetes: KubernetesIdentity,
  { constraints }: PodSet,
): SchedulingOutcome | undefined {
  return solved(kubernetes).outcomes.get(constraints);
}

/** Returns the Nodes of each set's new Pods in an even placement, by the set's constraints. */
export function evenNodesOf(kubernetes: KubernetesIdentity): ReadonlyMap<Constraints, KubernetesNode[]> {
  const placement = evenPlacement(solved(kubernetes).problem, ({ set }) => set.role);
  const bySet = groupBy([...placement], ([{ set }]) => set.constraints);
  return new Map([...bySet].map(([constraints, own]) => [constraints, own.flatMap(([, nodes]) => nodes)]));
}

interface Solved {
  readonly problem: ReturnType<typeof schedulingProblemOf>;
  readonly outcomes: ReadonlyMap<Constraints, SchedulingOutcome>;
}

function solved(kubernetes: KubernetesIdentity): Solved {
  const { podSets, nodes, nodeOfPod, sites } = kubernetes;
  // Plans and dumps copy a cluster many times, but each copy keeps these objects.
  const inputs = [
    ...podSets.map((set) => set.constraints),
    ...[nodes, nodeOfPod].flatMap<object>((one) => (one ? [one] : [])),
  ];
  const counts = podSets.map(({ instances }) => instances.length);
  return cached(outcomeCache(inputs), `${counts} ${nodes ? '' : sites}`, () => {
    const problem = schedulingProblemOf(kubernetes);
    return { problem, outcomes: outcomesBySet(problem) };
  });
}

const outcomeCache = rememberedOver((_: readonly object[]) => new Map<string, Solved>());

function outcomesBySet(problem: Solved['problem']): Solved['outcomes'] {
  const outcomes = outcomesOf(problem);
  // An anti-affinity that depends on an unknown namespace may leave Pods Pending, but proves nothing.
  const isSure = (term: PodTerm) => !('onlyIn' in term);
  const lax = problem.workloads.every(({ pod }) => pod.antiAffinity.every(isSure))
    ? undefined
    : withoutTerms(problem, isSure);
  const laxOutcomes = lax && outcomesOf(lax);
  const outcomeAt = (workload: PodBatch, index: number) => {
    const [outcome, laxWorkload] = [outcomes.get(workload), lax?.workloads[index]];
    const other = laxWorkload && laxOutcomes?.get(laxWorkload);
    return outcome && other ? either(outcome, other) : (outcome ?? []);
  };
  return new Map(
    [...groupBy([...problem.workloads.entries()], ([, { set }]) => set.constraints)].map(
      ([constraints, own]) => [
        constraints,
        own.flatMap(([index, workload]) => outcomeAt(workload, index)).reduce(together),
      ],
    ),
  );
}

/** Returns the problem with only those anti-affinities that `keeps` accepts. */
function withoutTerms(problem: SchedulingProblem, keeps: (term: PodTerm) => boolean): SchedulingProblem {
  const laxOf = remembered((pod: Pod): Pod => ({ ...pod, antiAffinity: pod.antiAffinity.filter(keeps) }));
  return {
    ...problem,
    workloads: problem.workloads.map((one) => ({ ...one, pod: laxOf(one.pod) })),
    groups: problem.groups.map((group) => ({ ...group, pods: group.pods.map((pod) => laxOf(pod)) })),
  };
}

/**
 * Returns why no listed Node takes the discovery Pod of a set, or undefined if one does. That Pod is created first, so it
 * finds the Nodes empty. The little room that it takes is not counted, like that of other workloads.
 */
export function discoveryRefusalOf(
  { nodes }: KubernetesIdentity,
  { discovery }: PodSet,
): SchedulingRefusal | undefined {
  if (!nodes || !discovery) return undefined;
  const pod = discovery.constraints;
  return nodes.some((node) => !refusalOfEmpty(pod, node))
    ? undefined
    : furthestRefusal(nodes.map((node) => refusalOfEmpty(pod, node) || undefined));
}

type SetWorkload = PodBatch & { readonly set: PodSet };

/** Returns the Pods in the order of their start, with the Nodes. Without a list of Nodes, each zone has enough. */
export function schedulingProblemOf(
  kubernetes: KubernetesIdentity,
): Omit<SchedulingProblem, 'workloads'> & { readonly workloads: readonly SetWorkload[] } {
  const { podSets, nodes, sites = [] } = kubernetes;
  const rank = ({ role }: PodSet) =>
    startOrder.includes(role) ? startOrder.indexOf(role) : startOrder.length;
  const workloads = podSets
    .filter((set) => set.instances.length > 0 && unknownConstraintOf(set, podSets) === undefined)
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((set) => workloadsOf(set, kubernetes));
  const zoneOf = zoneOfNode;
  if (nodes) return { workloads, zoneOf, groups: groupNodes(nodes, { workloads, zoneOf }) };
  const listed = podSets.flatMap(zoneListsOf).flatMap(({ values }) => values);
  const open =
    sites.length > 0
      ? sites
      : [...new Set([...listed, ...unnamedZones])].slice(
          0,
          Math.max(new Set(listed).size, unnamedZones.length),
        );
  const assumed = workloads.map((one) => ({
    ...one,
    pod: onAssumedNodes(one.pod, zoneListsOf(one.set).length > 0 ? undefined : open),
  }));
  return { workloads: assumed, zoneOf, groups: assumedNodes([...new Set([...open, ...listed])], assumed) };
}

/** Returns one workload, or one for each topology of a group's policy. */
function workloadsOf(set: PodSet, { nodes = [], nodeOfPod }: KubernetesIdentity): SetWorkload[] {
  const { constraints: pod, instances, spec } = set;
  const running = nodeOfPod
    ? instances.flatMap((id) => nodesByName(nodes).get(nodeOfPod.get(id) ?? '') ?? [])
    : [];
  const count = instances.length - running.length;
  const topologies = topologiesOf(spec);
  if (topologies.length === 0) return [{ set, pod, count, runsOn: running.map(({ name }) => name) }];
  const runningIn = groupBy(running, (node) =>
    Math.max(
      0,
      topologies.findIndex(({ labels }) => allows([labels], node)),
    ),
  );
  const dealt = dealByWeight(
    count,
    topologies.map(({ weight }) => weight),
    topologies.map((_, at) => runningIn.get(at)?.length ?? 0),
  );
  return topologies.map(({ labels }, at) => ({
    set,
    pod: { ...pod, allowedNodes: pod.allowedNodes.map((term) => [...term, ...labels]) },
    count: dealt.filter((index) => index === at).length,
    runsOn: runningIn.get(at)?.map(({ name }) => name) ?? [],
  }));
}

const nodesByName = remembered(
  (nodes: readonly KubernetesNode[]) => new Map(nodes.map((node) => [node.name, node])),
);

/** Keeps the constraints on zones and hosts, because assumed Nodes have every other label that a Pod asks for. */
function onAssumedNodes(pod: Pod, zones: readonly string[] | undefined): Pod {
  const isKept = (term: PodTerm) => isByHost(term) || isZoneSpread(term);
  const within = zones ? [{ key: zoneKey, operator: 'In', values: zones }] : [];
  return {
    ...pod,
    allowedNodes: pod.allowedNodes.map((term) => [...term.filter(({ key }) => isZoneKey(key)), ...within]),
    affinity: pod.affinity.filter(isKept),
    antiAffinity: pod.antiAffinity.filter(isKept),
    spread: pod.spread.filter(isKept),
  };
}

function assumedNodes(zones: readonly string[], workloads: readonly PodBatch[]): KubernetesNodeGroup[] {
  const keys = workloads.flatMap(({ pod }) => [
    ...pod.allowedNodes.flat().map(({ key }) => key),
    ...[...pod.affinity, ...pod.antiAffinity, ...pod.spread].map(({ topologyKey }) => topologyKey),
  ]);
  const count = sum(workloads.map((one) => one.count)) + 1;
  return zones.map((name) => ({
    node: { name, labels: new Map([zoneKey, hostnameKey, ...keys].map((key) => [key, name])) },
    count,
    pods: [],
  }));
}

/** Adds up the outcomes of two topologies, which share no Node. */
function together(one: SchedulingOutcome, other: SchedulingOutcome): SchedulingOutcome {
  const countIn = (zone: string): ZoneCount => {
    const both = (end: keyof ZoneCount) =>
      (one.zones.get(zone)?.[end] ?? 0) + (other.zones.get(zone)?.[end] ?? 0);
    return { least: both('least'), most: both('most'), even: both('even') };
  };
  return {
    pending: { least: one.pending.least + other.pending.least, most: one.pending.most + other.pending.most },
    refusal: one.refusal ?? other.refusal,
    zones: new Map([...one.zones.keys(), ...other.zones.keys()].map((zone) => [zone, countIn(zone)])),
    mostOnNode: Math.max(one.mostOnNode, other.mostOnNode),
    leastOnFullestNode: Math.max(one.leastOnFullestNode, other.leastOnFullestNode),
    isComplete: one.isComplete && other.isComplete,
  };
}

/** Returns what holds whichever of two outcomes applies. */
function either(one: SchedulingOutcome, other: SchedulingOutcome): SchedulingOutcome {
  const span = (a: CountRange, b: CountRange = a) => ({
    least: Math.min(a.least, b.least),
    most: Math.max(a.most, b.most),
  });
  return {
    pending: span(one.pending, other.pending),
    refusal: one.refusal ?? other.refusal,
    zones: new Map(
      [...one.zones].map(([zone, count]) => [zone, { ...count, ...span(count, other.zones.get(zone)) }]),
    ),
    mostOnNode: Math.max(one.mostOnNode, other.mostOnNode),
    leastOnFullestNode: Math.min(one.leastOnFullestNode, other.leastOnFullestNode),
    isComplete: one.isComplete && other.isComplete,
  };
}
