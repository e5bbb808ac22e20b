/** Computes what Compute Nodes must fetch from S3 after some of them are lost or added. */

import { sum } from '../../../base/collections/sum';
import type { Interval } from '../../../base/units/quantity';
import { hotDataInputs } from '../../../model/capacity/hot-data';
import { absentNodes } from '../../../model/description/absent-nodes';
import type { Node } from '../../../model/description/nodes';
import { sources } from '../../../model/sizing/assumptions';
import { value } from '../../../model/sizing/given';
import { add, byEnd } from '../../../model/sizing/intervals';
import type { BucketOutage } from '../../../simulator/simulation/faults';
import type { Ending } from '../ending';

/** A moment at which Regions are reassigned to Compute Nodes that have not cached them. */
export interface Handover {
  readonly atMs: number;
  /** The fraction of all Regions that is reassigned. */
  readonly share: number;
  readonly takers: readonly Node[];
  /** The time at which the lost nodes are back with their caches, so that the rest need not be fetched. */
  readonly overMs: number;
}

/**
 * Returns the handovers to nodes that have a cache. TiDB assigns Regions by a rendezvous hash: a lost node's Regions
 * are spread evenly over the other nodes, and a new node takes an even part from each. A node that restarts or
 * returns keeps its cache.
 */
export function handoversOf({ stage: { periods, faults }, script: { start } }: Ending): Handover[] {
  const restarts = faults.all.filter(({ isPlanned }) => isPlanned);
  const isRestarting = (node: Node, tMs: number) =>
    restarts.some(
      ({ fromMs, nodes, endedMs }) => fromMs <= tMs && (nodes.has(node) || tMs < (endedMs.get(node) ?? 0)),
    );
  const { silent } = absentNodes(start);
  const running = (nodes: readonly Node[]) =>
    nodes.filter((node) => node.tiflashMode === 'compute' && !silent.has(node));
  const moments = periods
    .filter(({ tMs }, at) => periods[at + 1]?.tMs !== tMs)
    .map(({ tMs, members, serving }) => ({
      tMs,
      members,
      nodes: running(members).filter((node) => serving.includes(node) || isRestarting(node, tMs)),
    }))
    // While no node is left, the Regions wait for the first node that appears.
    .filter(({ nodes }) => nodes.length > 0);
  const first = { members: start.nodes, nodes: running(start.nodes) };
  return moments.flatMap(({ tMs, nodes }, at): Handover[] => {
    const before = moments[at - 1] ?? first;
    const lost = before.nodes.filter((node) => !nodes.includes(node));
    const added = nodes.filter((node) => !before.members.includes(node));
    const takers = lost.length > 0 ? nodes : added;
    if (cachesOf(takers) === 0) return [];
    const back =
      added.length === 0
        ? moments.slice(at).find((later) => lost.every((node) => later.nodes.includes(node)))
        : undefined;
    const share = (lost.length + added.length) / (lost.length + nodes.length);
    return [{ atMs: tMs, share, takers, overMs: back?.tMs ?? Number.POSITIVE_INFINITY }];
  });
}

function cachesOf(nodes: readonly Node[]): number {
  return sum(nodes.map(({ cacheBytes = 0 }) => cacheBytes));
}

/** Returns the bytes of all handovers and their end in ms from the first event. Both are null if the hot data is unknown. */
export function coldCaches(
  { script: { start }, stage }: Ending,
  handovers: readonly Handover[],
): { readonly coldBytes: Interval | null; readonly warmMs: Interval | null } {
  const fetches = handovers.flatMap(({ atMs, share, takers, overMs }) => {
    const sheet = start.demand.sheet.with([
      ...hotDataInputs(start),
      ['moved_share', value(share, sources.topology)],
      ['fetching_nodes', value(takers.length, sources.topology)],
      ['fetching_caches', value(cachesOf(takers), sources.topology)],
    ]);
    const [bytes, seconds] = [sheet.value('cold_data'), sheet.value('warm_time')];
    if (!bytes?.mid || seconds === undefined) return [];
    const endMs = (end: keyof Interval) =>
      Math.min(overMs, fetchedMs(atMs, 1000 * seconds[end], stage.faults.bucketOutages));
    return [{ bytes, endMs }];
  });
  if (fetches.length === 0) return { coldBytes: null, warmMs: null };
  const all = add(fetches.map(({ bytes }) => bytes));
  const warmMs = byEnd((end) => Math.max(...fetches.map(({ endMs }) => endMs(end))));
  return { coldBytes: byEnd((end) => all[end]), warmMs: Number.isFinite(warmMs.high) ? warmMs : null };
}

/** Returns the time at which a fetch ends. A fetch pauses during an S3 outage. */
function fetchedMs(fromMs: number, takesMs: number, outages: readonly BucketOutage[]): number {
  return outages.reduce(
    (endMs, { fromMs: awayMs, toMs = Number.POSITIVE_INFINITY }) =>
      awayMs < endMs && toMs > fromMs ? endMs + toMs - Math.max(awayMs, fromMs) : endMs,
    fromMs + takesMs,
  );
}
