/** Places Pods one by one in every allowed way. Placements that differ only in the names of equal Nodes count as one. */

import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { eligibleNodes, type SchedulingProblem } from './bounds';
import { isByHost, nodeFilter, refusalOfEmpty } from './filters';
import {
  filterNames,
  type KubernetesNode,
  type KubernetesNodeGroup,
  type Pod,
  type SchedulingRefusal,
} from './model';
import type { PodBatch, SchedulingOutcome } from './outcome';
import { selects } from './selectors';

/** The search extends at most so many placements, which takes some tenths of a second. */
const maxSteps = 6000;

/** A group with a name that is the same for equal Nodes with equal Pods. A placement lists them sorted by it. */
interface Slot extends KubernetesNodeGroup {
  readonly name: string;
}
type Placement = readonly Slot[];

/**
 * Returns true if a group has an empty Node for every Pod that may use it. Sharing one of its Nodes then changes no later
 * choice, unless an affinity asks for it.
 */
export function isAmple({ node, count, pods }: KubernetesNodeGroup, workloads: readonly PodBatch[]): boolean {
  return (
    pods.length === 0 &&
    !workloads.some(({ pod }) => pod.affinity.some(isByHost)) &&
    count >= sum(workloads.map((one) => (refusalOfEmpty(one.pod, node) ? 0 : one.count)))
  );
}

/** Returns the outcome of each workload. `bounds` stand in where the search reaches its limit. */
export function searchOutcomes(
  problem: SchedulingProblem,
  bounds: readonly SchedulingOutcome[],
): SchedulingOutcome[] {
  const { workloads, groups } = problem;
  const ample = new Set(groups.filter((group) => isAmple(group, workloads)).map(({ node }) => node));
  const width = Math.ceil(maxSteps / (sum(workloads.map(({ count }) => count)) || 1));
  let placements: Placement[] = [groups.map((group, index) => ({ ...group, name: `${index}` })).sort(byName)];
  let isComplete = true;
  return workloads.flatMap((workload, index) => {
    const { pod, count } = workload;
    const stuck: Placement[] = [];
    let refusal: SchedulingRefusal | undefined;
    for (let step = 0; step < count; step++) {
      if (placements.length > width) {
        const stride = Math.ceil(placements.length / width);
        placements = placements.filter((_, at) => at % stride === 0);
        isComplete = false;
      }
      const next = new Map<string, Placement>();
      for (const placement of placements) {
        const refusals = placement.map(nodeFilter(pod, placement));
        if (!refusals.includes(undefined)) {
          stuck.push(placement);
          refusal ??= furthestRefusal(refusals);
        }
        for (const [at, slot] of placement.entries()) {
          if (refusals[at] || (slot.pods.length > 0 && ample.has(slot.node))) continue;
          const extended = withPod(placement, slot, pod, `${slot.name}.${index}`);
          next.set(extended.map((one) => `${one.name}×${one.count}`).join(), extended);
        }
      }
      placements = [...next.values()];
    }
    placements = placements.concat(stuck);
    const [found, bound] = [{ ...outcomeOf(problem, workload, placements), refusal }, bounds[index]];
    if (bound === undefined) return [];
    if (!isComplete)
      return {
        ...bound,
        pending: { least: 0, most: found.pending.most },
        leastOnFullestNode: Math.min(bound.leastOnFullestNode, found.leastOnFullestNode),
        refusal,
        isComplete,
      };
    const mostInZone = Math.max(0, ...[...found.zones.values()].map(({ most }) => most));
    const sharesAmpleNodes = count > 0 && placements.some((placement) => mayShare(pod, placement, ample));
    return sharesAmpleNodes
      ? { ...found, mostOnNode: Math.max(found.mostOnNode, Math.min(bound.mostOnNode, mostInZone)) }
      : found;
  });
}

const byName = (one: Slot, other: Slot) => (one.name < other.name ? -1 : 1);

function withPod(placement: Placement, slot: Slot, pod: Pod, name: string): Placement {
  const count = (placement.find((one) => one.name === name)?.count ?? 0) + 1;
  const slots = placement.filter((one) => one !== slot && one.name !== name);
  if (slot.count > 1) slots.push({ ...slot, count: slot.count - 1 });
  slots.push({ node: slot.node, pods: [...slot.pods, pod], count, name });
  return slots.sort(byName);
}

/** The search gives each Pod its own Node of an ample group. This returns true if two of them could take the same. */
function mayShare(pod: Pod, placement: Placement, ample: ReadonlySet<KubernetesNode>): boolean {
  const isApart = [
    ...pod.antiAffinity,
    ...pod.spread.filter(({ maxSkew, selector }) => maxSkew === 1 && selector?.length),
  ].some((term) => isByHost(term) && selects(term, pod));
  return (
    !isApart && placement.some(({ node, count, pods }) => ample.has(node) && count > 1 && pods.includes(pod))
  );
}

/** Returns the refusal of the Node that passes the most filters. */
export function furthestRefusal(
  refusals: readonly (SchedulingRefusal | undefined)[],
): SchedulingRefusal | undefined {
  const rank = ({ filter, term }: SchedulingRefusal) =>
    2 * filterNames.indexOf(filter) + Number(term !== undefined && !isByHost(term));
  return refusals.flatMap((one) => one ?? []).sort((a, b) => rank(b) - rank(a))[0];
}

function outcomeOf(
  { groups, zoneOf }: SchedulingProblem,
  { pod, count, runsOn }: PodBatch,
  placements: readonly Placement[],
): SchedulingOutcome {
  const used = [...eligibleNodes(pod, groups), ...groups.filter(({ pods }) => pods.includes(pod))];
  const zones = [...new Set(used.map(({ node }) => zoneOf(node)))];
  const distinct = new Map<string, number[]>();
  let [mostOnNode, leastOnFullestNode] = [0, count + runsOn.length];
  for (const placement of placements) {
    const counts = zones.map(() => 0);
    let fullest = 0;
    for (const slot of placement) {
      const own = slot.pods.filter((one) => one === pod).length;
      if (own === 0) continue;
      const at = zones.indexOf(zoneOf(slot.node));
      counts[at] = (counts[at] ?? 0) + own * slot.count;
      fullest = Math.max(fullest, own);
    }
    mostOnNode = Math.max(mostOnNode, fullest);
    leastOnFullestNode = Math.min(leastOnFullestNode, fullest);
    cached(distinct, counts.join(), () => counts);
  }
  const squares = (counts: readonly number[]) => sum(counts.map((one) => one ** 2));
  const rows = [...distinct.values()].sort((a, b) => sum(b) - sum(a) || squares(a) - squares(b));
  const rangeOf = (values: readonly number[]) => ({ least: Math.min(...values), most: Math.max(...values) });
  return {
    pending: rangeOf(rows.map((counts) => count + runsOn.length - sum(counts))),
    zones: new Map(
      zones.map((zone, at) => [
        zone,
        { ...rangeOf(rows.map((counts) => counts[at] ?? 0)), even: rows[0]?.[at] ?? 0 },
      ]),
    ),
    mostOnNode,
    leastOnFullestNode,
    isComplete: true,
  };
}
