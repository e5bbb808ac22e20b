/**
 * Precomputes the "problem": the inputs with which PD's hot-region scheduler searches for the best move of a hot
 * peer. Source: hot_region_solver.go, init and filterHotPeers.
 */

import type { Choose } from '../../choice';
import type { ClusterView } from '../../model/cluster-view';
import type { Region } from '../../model/region';
import { type HotDimension, type HotResource, type Loads, mapLoads, reportSeconds } from './dimension';
import type { HotPeer } from './hot-peer';
import type { LoadDetail } from './load';
import { hotSettings, type Priorities } from './settings';

export interface HotRegionProblem {
  readonly view: ClusterView;
  /** Picks one of several equally good options. */
  readonly choose: Choose;
  /** Whether peers or leaders are moved. */
  readonly resource: HotResource;
  /** The two dimensions of the load that are balanced, such as bytes and keys, the more important first. */
  readonly priorities: Priorities;
  readonly regionOf: (id: number) => Region | undefined;
  /** The loads of each store, by store id. */
  readonly details: ReadonlyMap<number, LoadDetail>;
  /** The hot peers that may be moved, by store id. */
  readonly movable: ReadonlyMap<number, readonly HotPeer[]>;
  /** The load of each store's tenth-hottest peer in each dimension. A store with fewer hot peers has no entry. */
  readonly tenthHottestLoads: ReadonlyMap<number, Loads>;
  /** The granularity of comparisons: loads within one step count as equal. */
  readonly step: { readonly loads: Loads; readonly hotPeers: number };
  /**
   * True if the search also tries to swap two peers. PD calls the second move a "revert". Set after a search that found
   * no good single move.
   */
  readonly searchesReverts: boolean;
}

export type ProblemParts = Omit<HotRegionProblem, 'movable' | 'tenthHottestLoads' | 'step'> & {
  /** Regions that have a move pending. */
  readonly pendingRegions: ReadonlySet<number>;
  readonly nowMs?: number;
};

const tenthRank = 10;

export function problemOf({ pendingRegions, nowMs, ...parts }: ProblemParts): HotRegionProblem {
  const { details, priorities } = parts;
  const allStores = [...details.values()];
  const hotStores = allStores.filter(({ peers }) => peers.length > 0);
  const highest = (valueIn: (detail: LoadDetail) => number) => Math.max(0, ...allStores.map(valueIn));
  const hottest = ({ peers }: LoadDetail) => mostLoaded(peers, priorities, hotSettings.maxPeerNumber);
  const mayMove = (peer: HotPeer) =>
    !pendingRegions.has(peer.regionId) && !isCoolingDown(parts.view, peer, nowMs);
  return {
    ...parts,
    movable: new Map(hotStores.map((detail) => [detail.store.id, hottest(detail).filter(mayMove)])),
    tenthHottestLoads: new Map(
      hotStores
        .filter(({ peers }) => peers.length >= tenthRank)
        .map(({ store, peers }) => [store.id, tenthOf(peers, priorities)]),
    ),
    step: {
      loads: mapLoads(
        (dimension) => highest(({ current }) => current.loads[dimension]) * hotSettings.rankStepRatio,
      ),
      hotPeers: highest(({ current }) => current.hotPeerCount) * hotSettings.countRankStepRatio,
    },
  };
}

/** Returns true if the Region's leader moved so recently that the peer's loads are not reliable yet. */
function isCoolingDown(view: ClusterView, { leaderTransferMs }: HotPeer, nowMs = view.nowMs): boolean {
  if (leaderTransferMs === null) return false;
  const seconds = view.config.schedule.hotRegionCacheHitsThreshold * reportSeconds;
  return nowMs - leaderTransferMs < seconds * 1000;
}

function byLoadDescending(dimension: HotDimension): (a: HotPeer, b: HotPeer) => number {
  return (a, b) => b.loads[dimension] - a.loads[dimension];
}

function tenthOf(peers: readonly HotPeer[], priorities: Priorities): Loads {
  const tenthLoadIn = (dimension: HotDimension) =>
    [...peers].sort(byLoadDescending(dimension))[tenthRank - 1]?.loads[dimension] ?? 0;
  return mapLoads((dimension) => (priorities.includes(dimension) ? tenthLoadIn(dimension) : 0));
}

/**
 * Returns up to `maxCount` of the hottest peers. It alternates between the two dimensions in `priorities`, and each
 * time takes the remaining peer with the highest load in that dimension.
 */
function mostLoaded(peers: readonly HotPeer[], priorities: Priorities, maxCount: number): readonly HotPeer[] {
  if (peers.length <= maxCount) return peers;
  const selected = new Set<HotPeer>();
  const queues = priorities.map((dimension) =>
    [...peers].sort(byLoadDescending(dimension))[Symbol.iterator](),
  );
  while (selected.size < maxCount) {
    for (const queue of queues) {
      if (selected.size >= maxCount) break;
      for (let next = queue.next(); next.done !== true; next = queue.next()) {
        if (selected.has(next.value)) continue;
        selected.add(next.value);
        break;
      }
    }
  }
  return [...selected];
}
