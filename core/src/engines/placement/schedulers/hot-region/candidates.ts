/**
 * Selects the source and target stores for PD's hot-region scheduler. A store's "expected" load is the mean of all
 * stores. A `HotRegionProblem` holds the inputs of one search. Source: hot_region_solver.go, filterSrcStores and pickDstStores.
 */

import { remembered } from '../../../../base/collections/remembered';
import { leaderSafeguard, placementSafeguard } from '../../filter/rule-fit';
import { excludedFilter, hotTargetFilter, specialUseFilter } from '../../filter/simple';
import { passesFilters, type StoreFilter } from '../../filter/store-filter';
import { storeStateFilter } from '../../filter/store-state';
import { isLearner, peerOnStore } from '../../model/region';
import type { HotDimension, Loads } from './dimension';
import type { LoadDetail } from './load';
import type { HotRegionProblem } from './problem';
import { hotSettings, tiflashTolerance } from './settings';
import type { HotMove } from './solution';

export const schedulerName = 'balance-hot-region-scheduler';
const peerMoveFilter = storeStateFilter({ moveRegion: true });
const leaderTransferFilter = storeStateFilter({ transferLeader: true });
const reservedStoreFilter = specialUseFilter('hotRegion');

/**
 * Returns the stores with hot peers whose load is above the expected load, both now and throughout the last five
 * minutes.
 */
export function sourcesOf(problem: HotRegionProblem): readonly LoadDetail[] {
  return [...problem.details.values()].filter((detail) => {
    if (detail.peers.length === 0) return false;
    const factor = toleranceOf(detail);
    return holdsNowAndInHistory(
      problem,
      detail,
      // The load now or after the pending moves, whichever is lower.
      detail.low.loads,
      (load, expected) => load > factor * expected,
    );
  });
}

/** Returns the stores below the expected load that may receive the peer or the leader. */
export function targetsOf(
  problem: HotRegionProblem,
  source: LoadDetail,
  move: HotMove,
): readonly LoadDetail[] {
  if (belowExpected(problem).length === 0) return [];
  const { candidates, filters } = targetCandidates(problem, source, move);
  return candidates.filter(({ store }) =>
    passesFilters(problem.view, filters, 'target', store, schedulerName),
  );
}

/** Returns the stores below the expected load. The result is cached, because it is the same for every peer that may move. */
const belowExpected = remembered((problem: HotRegionProblem): readonly LoadDetail[] =>
  [...problem.details.values()].filter((detail) => {
    const factor = toleranceOf(detail);
    return holdsNowAndInHistory(
      problem,
      detail,
      // The load now or after the pending moves, whichever is higher.
      detail.high.loads,
      (load, expected) => load * factor < expected,
    );
  }),
);

interface TargetCandidates {
  readonly candidates: readonly LoadDetail[];
  readonly filters: readonly StoreFilter[];
}

/**
 * Returns the stores to consider as targets, and the filters that they must pass. A peer may move to any store below
 * the expected load, and a leader only to such a store that has a follower of the Region.
 */
function targetCandidates(
  problem: HotRegionProblem,
  source: LoadDetail,
  { peer, region }: HotMove,
): TargetCandidates {
  const { view, resource } = problem;
  const underloadedStores = belowExpected(problem);
  if (resource === 'write-peer') {
    const storeIdsWithPeer = new Set(region.peers.map(({ storeId }) => storeId));
    const safeguard = placementSafeguard(view, region, source.store);
    return {
      candidates: underloadedStores,
      filters: [
        peerMoveFilter,
        hotTargetFilter,
        excludedFilter(storeIdsWithPeer, storeIdsWithPeer),
        reservedStoreFilter,
        safeguard,
      ],
    };
  }
  if (!peer.isLeader) return { candidates: [], filters: [] };
  const filters = [
    leaderTransferFilter,
    reservedStoreFilter,
    ...leaderSafeguard(view, region, source.store, false),
  ];
  const isFollower = ({ store }: LoadDetail) => {
    const regionPeer = peerOnStore(region, store.id);
    return regionPeer !== undefined && !isLearner(regionPeer) && regionPeer.id !== region.leader?.id;
  };
  return { candidates: underloadedStores.filter(isFollower), filters };
}

/** Returns the factor by which a store's load must differ from the expected load. */
function toleranceOf({ isTiflash }: LoadDetail): number {
  return hotSettings.toleranceRatio + (isTiflash ? tiflashTolerance : 0);
}

/**
 * Returns true if `check` passes both for the current `loads` and throughout the history. Each of the two needs to pass
 * in only one dimension, such as bytes or keys. When leaders are balanced, only the dimension with the highest priority
 * counts.
 */
function holdsNowAndInHistory(
  problem: HotRegionProblem,
  { expected, history, expectedHistory }: LoadDetail,
  loads: Loads,
  check: (load: number, expected: number) => boolean,
): boolean {
  const { priorities, resource } = problem;
  const checkedDimensions: readonly HotDimension[] =
    resource === 'write-leader' ? [priorities[0]] : priorities;
  const holdsInHistory = (dimension: HotDimension) =>
    history.every((sample, index) => check(sample[dimension], expectedHistory[index]?.[dimension] ?? 0));
  return (
    checkedDimensions.some((dimension) => check(loads[dimension], expected[dimension])) &&
    checkedDimensions.some(holdsInHistory)
  );
}
