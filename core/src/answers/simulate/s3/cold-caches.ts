/** Computes what Compute Nodes must fetch from S3 after some of them are lost or added. */

import { sum } from '../../../base/collections/sum';
import type { Interval } from '../../../base/units/quantity';
import { hotDataInputs } from '../../../model/capacity/hot-data';
import { absentNodes } from '../../../model/description/absent-nodes';
import type { Node } from '../../../model/description/nodes';
import { sources } from '../../../model/sizing/assumptions';
import { givenValue } from '../../../model/sizing/given';
import { roundedAtEachEnd, sumIntervals } from '../../../model/sizing/intervals';
import type { BucketOutage } from '../../../simulator/simulation/faults';
import type { Ending } from '../ending';

/** A moment at which Regions are reassigned to Compute Nodes that have not cached them. */
export interface Handover {
  readonly atMs: number;
  /** The fraction of all Regions that is reassigned. */
  readonly share: number;
  /** The Compute Nodes that take the Regions over. */
  readonly takers: readonly Node[];
  /**
   * If the handover follows a loss of nodes, the time at which they return with their caches and the fetching stops.
   * Otherwise, or if they never return, it is infinite.
   */
  readonly revertedMs: number;
}

/**
 * Returns the handovers, except those to nodes that have no cache to fill. TiDB assigns Regions by a rendezvous hash:
 * a lost node's Regions are spread evenly over the other nodes, and a new node takes an even part from each. A node
 * that restarts or returns keeps its cache.
 */
export function handoversOf({ stage: { periods, faults }, script: { start } }: Ending): Handover[] {
  const restarts = faults.all.filter(({ isPlanned }) => isPlanned);
  const isRestarting = (node: Node, tMs: number) =>
    restarts.some(
      ({ fromMs, nodes, endedMs }) => fromMs <= tMs && (nodes.has(node) || tMs < (endedMs.get(node) ?? 0)),
    );
  const { silent: downAtStart } = absentNodes(start);
  const computeNodesIn = (nodes: readonly Node[]) =>
    nodes.filter((node) => node.tiflashMode === 'compute' && !downAtStart.has(node));
  // For each period, `nodes` lists the Compute Nodes that own Regions. If several periods begin at the same time, only
  // the last is kept.
  const moments = periods
    .filter(({ tMs }, index) => periods[index + 1]?.tMs !== tMs)
    .map(({ tMs, members, serving }) => ({
      tMs,
      members,
      nodes: computeNodesIn(members).filter((node) => serving.includes(node) || isRestarting(node, tMs)),
    }))
    // While no node is left, the Regions wait for the first node that appears.
    .filter(({ nodes }) => nodes.length > 0);
  const initial = { members: start.nodes, nodes: computeNodesIn(start.nodes) };
  return moments.flatMap(({ tMs, nodes }, index): Handover[] => {
    const before = moments[index - 1] ?? initial;
    const lost = before.nodes.filter((node) => !nodes.includes(node));
    const added = nodes.filter((node) => !before.members.includes(node));
    const takers = lost.length > 0 ? nodes : added;
    if (totalCacheBytes(takers) === 0) return [];
    // If nodes were only lost, find the first moment at which all of them are back.
    const returnMoment =
      added.length === 0
        ? moments.slice(index).find((later) => lost.every((node) => later.nodes.includes(node)))
        : undefined;
    const share = (lost.length + added.length) / (lost.length + nodes.length);
    return [{ atMs: tMs, share, takers, revertedMs: returnMoment?.tMs ?? Number.POSITIVE_INFINITY }];
  });
}

function totalCacheBytes(nodes: readonly Node[]): number {
  return sum(nodes.map(({ cacheBytes = 0 }) => cacheBytes));
}

/**
 * Returns `coldBytes`, the bytes that all handovers fetch, and when the caches are warm again (`warmMs`, from the
 * first event). Both are null if the plan does not say how much data the queries read.
 */
export function coldCaches(
  { script: { start }, stage }: Ending,
  handovers: readonly Handover[],
): { readonly coldBytes: Interval | null; readonly warmMs: Interval | null } {
  const fetches = handovers.flatMap(({ atMs, share, takers, revertedMs }) => {
    const sheet = start.demand.sheet.with([
      ...hotDataInputs(start),
      ['moved_share', givenValue(share, sources.topology)],
      ['fetching_nodes', givenValue(takers.length, sources.topology)],
      ['fetching_caches', givenValue(totalCacheBytes(takers), sources.topology)],
    ]);
    const [bytes, seconds] = [sheet.value('cold_data'), sheet.value('warm_time')];
    if (!bytes?.mid || seconds === undefined) return [];
    const endMs = (estimate: keyof Interval) =>
      Math.min(revertedMs, fetchEndMs(atMs, 1000 * seconds[estimate], stage.faults.bucketOutages));
    return [{ bytes, endMs }];
  });
  if (fetches.length === 0) return { coldBytes: null, warmMs: null };
  const totalBytes = sumIntervals(fetches.map(({ bytes }) => bytes));
  const warmMs = roundedAtEachEnd((end) => Math.max(...fetches.map(({ endMs }) => endMs(end))));
  return {
    coldBytes: roundedAtEachEnd((end) => totalBytes[end]),
    warmMs: Number.isFinite(warmMs.high) ? warmMs : null,
  };
}

/**
 * Returns the time at which fetching ends, if it starts at `fromMs` and needs `durationMs`. Fetching pauses during an S3
 * outage.
 */
function fetchEndMs(fromMs: number, durationMs: number, outages: readonly BucketOutage[]): number {
  return outages.reduce(
    (endMs, { fromMs: outageFromMs, toMs = Number.POSITIVE_INFINITY }) =>
      outageFromMs < endMs && toMs > fromMs ? endMs + toMs - Math.max(outageFromMs, fromMs) : endMs,
    fromMs + durationMs,
  );
}
