/** Says what holds for a cluster's Pods wherever kube-scheduler may put them. It has no scoring. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { boundsOf, type SchedulingProblem } from './bounds';
import { isByHost, refusalOfEmpty } from './filters';
import { hostnameKey, type KubernetesNode, type KubernetesNodeGroup, type Pod } from './model';
import type { PodBatch, SchedulingOutcome } from './outcome';
import { isAmple, searchOutcomes } from './search';
import { allows, selects, untoleratedTaint } from './selectors';

const termsOf = ({ affinity, antiAffinity, spread }: Pod) => [...affinity, ...antiAffinity, ...spread];

/** Returns the outcome of each workload. Each needs its own `Pod` object. */
export function outcomesOf(problem: SchedulingProblem): ReadonlyMap<PodBatch, SchedulingOutcome | undefined> {
  return new Map(
    independentParts(problem).flatMap((workloads) => {
      const part = { ...problem, workloads };
      const bounds: SchedulingOutcome[] = [];
      for (const workload of workloads) bounds.push(boundsOf(part, workload, bounds));
      const outcomes = bounds.every(({ isComplete }) => isComplete) ? bounds : searchOutcomes(part, bounds);
      return workloads.map((workload, index) => [workload, outcomes[index]] as const);
    }),
  );
}

/** Splits the workloads where they neither select one another nor compete for the resources of a Node. */
function independentParts(problem: SchedulingProblem): PodBatch[][] {
  const { workloads, groups } = problem;
  const mayUse = (pod: Pod, { node, pods }: KubernetesNodeGroup) =>
    pod.cpuCores + pod.memoryBytes > 0 && (pods.includes(pod) || !refusalOfEmpty(pod, node));
  const mostOnNode = remembered((workload: PodBatch) => boundsOf(problem, workload, []).mostOnNode);
  const mayRunOut = (group: KubernetesNodeGroup, resource: 'cpuCores' | 'memoryBytes') =>
    sum(
      workloads.map((one) =>
        mayUse(one.pod, group) ? one.pod[resource] * (mostOnNode(one) + one.runsOn.length) : 0,
      ),
    ) > (group.node[resource] ?? Infinity);
  const scarce = groups.filter(
    (group) =>
      !isAmple(group, workloads) && (mayRunOut(group, 'cpuCores') || mayRunOut(group, 'memoryBytes')),
  );
  const affects = (one: Pod, other: Pod) =>
    termsOf(one).some((term) => selects(term, other)) ||
    scarce.some((group) => mayUse(one, group) && mayUse(other, group));
  let parts: PodBatch[][] = [];
  for (const workload of workloads) {
    const linked = parts.filter((part) =>
      part.some(({ pod }) => affects(pod, workload.pod) || affects(workload.pod, pod)),
    );
    const members = new Set([...linked.flat(), workload]);
    parts = [...parts.filter((part) => !linked.includes(part)), workloads.filter((one) => members.has(one))];
  }
  return parts;
}

/** Returns the Nodes with their running Pods, in groups that no filter and no zone tells apart. */
export function groupNodes(
  nodes: readonly KubernetesNode[],
  { workloads, zoneOf }: Omit<SchedulingProblem, 'groups'>,
): KubernetesNodeGroup[] {
  const pods = workloads.map(({ pod }) => pod);
  const keys = [
    ...new Set(pods.flatMap(termsOf).flatMap((term) => (isByHost(term) ? [] : term.topologyKey))),
  ];
  const running = groupBy(
    workloads.flatMap(({ pod, runsOn }) => runsOn.map((name) => ({ pod, name }))),
    ({ name }) => name,
  );
  const podsOn = ({ name }: KubernetesNode) => running.get(name)?.map(({ pod }) => pod) ?? [];
  // Equal machines report slightly different memory. Less than the common divisor of the requests is of no use.
  const memoryStep = pods.reduce((step, { memoryBytes }) => commonDivisor(step, Math.ceil(memoryBytes)), 0);
  const kindOf = (node: KubernetesNode) =>
    JSON.stringify([
      [zoneOf(node), node.labels.has(hostnameKey), ...keys.map((key) => node.labels.get(key))],
      [node.closed, node.cpuCores, node.memoryBytes && Math.floor(node.memoryBytes / memoryStep)],
      pods.map((pod) => [
        allows(pod.allowedNodes, node),
        !untoleratedTaint(pod, node),
        allows([pod.volume ?? []], node),
      ]),
      podsOn(node).map((pod) => pods.indexOf(pod)),
    ]);
  return [...groupBy(nodes, kindOf).values()].map((equal) => ({
    node: equal[0],
    count: equal.length,
    pods: podsOn(equal[0]),
    equals: equal,
  }));
}

function commonDivisor(one: number, other: number): number {
  return other > 0 ? commonDivisor(other, one % other) : one;
}
