/** Precomputes the inputs of the search for the best move. Source: hot_region_solver.go, init and filterHotPeers. */

import type { Choose } from '../../choice';
import type { ClusterView } from '../../model/cluster-view';
import type { Region } from '../../model/region';
import { type Dimension, type HotResource, type Loads, mapLoads, reportSeconds } from './dimension';
import type { HotPeer } from './hot-peer';
import type { LoadDetail } from './load';
import { hotSettings, type Priorities } from './settings';

export interface Problem {
  readonly view: ClusterView;
  readonly choose: Choose;
  readonly resource: HotResource;
  readonly priorities: Priorities;
  readonly regionOf: (id: number) => Region | undefined;
  readonly details: ReadonlyMap<number, LoadDetail>;
  /** The hot peers that may be moved, by store id. */
  readonly movable: ReadonlyMap<number, readonly HotPeer[]>;
  /** The load of each store's tenth-hottest peer in each dimension. A store with fewer hot peers has no entry. */
  readonly tenth: ReadonlyMap<number, Loads>;
  /** The granularity of comparisons: loads within one step count as equal. */
  readonly step: { readonly loads: Loads; readonly hotPeers: number };
  /** True if the search also tries swaps, because the last search found no good simple move. */
  readonly searchesReverts: boolean;
}

export type ProblemParts = Omit<Problem, 'movable' | 'tenth' | 'step'> & {
  /** Regions that have a move pending. */
  readonly pendingRegions: ReadonlySet<number>;
  readonly nowMs?: number;
};

const tenthPlace = 10;

export function problemOf({ pendingRegions, nowMs, ...parts }: ProblemParts): Problem {
  const { details, priorities } = parts;
  const list = [...details.values()];
  const hot = list.filter(({ peers }) => peers.length > 0);
  const highest = (of: (detail: LoadDetail) => number) => Math.max(0, ...list.map(of));
  const hottest = ({ peers }: LoadDetail) => mostLoaded(peers, priorities, hotSettings.maxPeerNumber);
  const mayMove = (peer: HotPeer) =>
    !pendingRegions.has(peer.regionId) && !isCoolingDown(parts.view, peer, nowMs);
  return {
    ...parts,
    movable: new Map(hot.map((detail) => [detail.store.id, hottest(detail).filter(mayMove)])),
    tenth: new Map(
      hot
        .filter(({ peers }) => peers.length >= tenthPlace)
        .map(({ store, peers }) => [store.id, tenthOf(peers, priorities)]),
    ),
    step: {
      loads: mapLoads(
        (dimension) => highest(({ current }) => current.loads[dimension]) * hotSettings.rankStepRatio,
      ),
      hotPeers: highest(({ current }) => current.hotPeers) * hotSettings.countRankStepRatio,
    },
  };
}

/** Returns true if the peer's leader moved so recently that its figures are not reliable yet. */
function isCoolingDown(view: ClusterView, { leaderTransferMs }: HotPeer, nowMs = view.nowMs): boolean {
  if (leaderTransferMs === null) return false;
  const seconds = view.config.schedule.hotRegionCacheHitsThreshold * reportSeconds;
  return nowMs - leaderTransferMs < seconds * 1000;
}

function byLoad(dimension: Dimension): (a: HotPeer, b: HotPeer) => number {
  return (a, b) => b.loads[dimension] - a.loads[dimension];
}

function tenthOf(peers: readonly HotPeer[], priorities: Priorities): Loads {
  const of = (dimension: Dimension) =>
    [...peers].sort(byLoad(dimension))[tenthPlace - 1]?.loads[dimension] ?? 0;
  return mapLoads((dimension) => (priorities.includes(dimension) ? of(dimension) : 0));
}

/** Returns up to `most` peers, alternately the most loaded in the first dimension and in the second. */
function mostLoaded(peers: readonly HotPeer[], priorities: Priorities, most: number): readonly HotPeer[] {
  if (peers.length <= most) return peers;
  const taken = new Set<HotPeer>();
  const queues = priorities.map((dimension) => [...peers].sort(byLoad(dimension))[Symbol.iterator]());
  while (taken.size < most) {
    for (const queue of queues) {
      if (taken.size >= most) break;
      for (let next = queue.next(); next.done !== true; next = queue.next()) {
        if (taken.has(next.value)) continue;
        taken.add(next.value);
        break;
      }
    }
  }
  return [...taken];
}
