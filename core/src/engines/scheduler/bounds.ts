/** Bounds the placements of a workload by counting, which decides the usual manifests without a search. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { countsForSpread, isByHost, refusalOfEmpty } from './filters';
import type { KubernetesNode, KubernetesNodeGroup, Pod, PodTerm } from './model';
import type { PodBatch, SchedulingOutcome } from './outcome';
import { selects } from './selectors';

/** Workloads that affect one another, in the order of their creation, with all Nodes. */
export interface SchedulingProblem {
  readonly workloads: readonly PodBatch[];
  readonly groups: readonly KubernetesNodeGroup[];
  readonly zoneOf: (node: KubernetesNode) => string;
}

export const nodeCount = (groups: readonly KubernetesNodeGroup[]) => sum(groups.map(({ count }) => count));

/** Returns the Nodes that would take the Pod if they were empty. */
export function eligibleNodes(pod: Pod, groups: readonly KubernetesNodeGroup[]): KubernetesNodeGroup[] {
  return groups.filter(({ node }) => !refusalOfEmpty(pod, node));
}

/**
 * Returns bounds that hold if no Pod stays Pending. They are complete if every Pod is sure to find an empty Node.
 * `earlier` are the bounds of the workloads before this one.
 */
export function boundsOf(
  problem: SchedulingProblem,
  { pod, count, runsOn }: PodBatch,
  earlier: readonly SchedulingOutcome[],
): SchedulingOutcome {
  const { workloads, groups, zoneOf } = problem;
  const total = count + runsOn.length;
  const eligible = eligibleNodes(pod, groups);
  const byZone = groupBy(eligible, ({ node }) => zoneOf(node));
  const selected = (term: PodTerm) => workloads.filter((one) => selects(term, one.pod));
  const ownSpread = pod.spread.filter(
    (term) =>
      runsOn.length === 0 && term.selector?.length && selects(term, pod) && selected(term).length === 1,
  );
  const byHost = nodeCount(eligible) >= total ? ownSpread.find(isByHost) : undefined;
  const overZones = ownSpread.find(
    (term) =>
      !isByHost(term) &&
      (term.minDomains ?? 1) <= byZone.size &&
      groups.every(
        ({ node }) =>
          !countsForSpread(pod, term, node) ||
          (node.labels.get(term.topologyKey) === zoneOf(node) && byZone.has(zoneOf(node))),
      ),
  );
  const roomOn = ({ node }: KubernetesNodeGroup) =>
    runsOn.length > 0 ? total : Math.min(total, byHost?.maxSkew ?? total, mostPodsOn(pod, node));
  const roomIn = (some: readonly KubernetesNodeGroup[]) =>
    sum(some.map((group) => group.count * roomOn(group)));
  // One zone is ahead of all others by the skew, or behind them.
  const skew = Math.min(total, overZones?.maxSkew ?? total);
  const [most, least] = [
    Math.floor((total - skew) / byZone.size) + skew,
    Math.ceil((total + skew) / byZone.size) - skew,
  ];
  const zones = new Map(
    [...byZone].map(([zone, own]) => [
      zone,
      {
        least: Math.max(0, least, total - roomIn(eligible) + roomIn(own)),
        most: Math.min(most, roomIn(own)),
        even: 0,
      },
    ]),
  );
  for (let left = total, round = 0; left > 0 && round < total; round++)
    for (const zone of zones.values()) if (zone.even < zone.most && left-- > 0) zone.even++;
  const isIdle = (term: PodTerm) => selected(term).length === 0;
  const takesAnyEmptyNode =
    runsOn.length + pod.affinity.length === 0 &&
    [...pod.antiAffinity, ...pod.spread].every(
      (term) => isByHost(term) || term === overZones || isIdle(term),
    );
  const hasEmptyNodes = overZones
    ? [...byZone].every(
        ([zone, own]) => nodeCount(own) >= most + sum(earlier.map((one) => one.zones.get(zone)?.most ?? 0)),
      )
    : nodeCount(eligible) >= sum(workloads.slice(0, earlier.length + 1).map((one) => one.count));
  const mostOnNode = Math.max(0, ...eligible.map((group) => Math.min(most, roomOn(group))));
  const perNode = (pods: number, some: readonly KubernetesNodeGroup[]) =>
    Math.ceil(pods / (nodeCount(some) || Infinity));
  // Pods that run already may be on Nodes that take no new one.
  const crowded = Math.max(
    perNode(count, eligible),
    ...(runsOn.length > 0 ? [] : [...byZone]).map(([zone, own]) => perNode(zones.get(zone)?.least ?? 0, own)),
  );
  return {
    pending: { least: 0, most: 0 },
    zones,
    mostOnNode,
    leastOnFullestNode: Math.min(mostOnNode, crowded),
    isComplete: takesAnyEmptyNode && hasEmptyNodes,
  };
}

function mostPodsOn(
  pod: Pod,
  { labels, cpuCores = Infinity, memoryBytes = Infinity }: KubernetesNode,
): number {
  if (pod.antiAffinity.some((term) => selects(term, pod) && labels.has(term.topologyKey))) return 1;
  return Math.floor(Math.min((cpuCores + 1e-6) / pod.cpuCores, (memoryBytes + 1) / pod.memoryBytes));
}
