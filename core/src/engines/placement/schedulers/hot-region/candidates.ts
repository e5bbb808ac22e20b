/** Selects the source and target stores for moving load. Source: hot_region_solver.go, filterSrcStores and pickDstStores. */

import { remembered } from '../../../../base/collections/remembered';
import { leaderSafeguard, placementSafeguard } from '../../filter/rule-fit';
import { excludedFilter, hotTargetFilter, specialUseFilter } from '../../filter/simple';
import { passes, type StoreFilter } from '../../filter/store-filter';
import { storeStateFilter } from '../../filter/store-state';
import { isLearner, peerOnStore } from '../../model/region';
import type { Dimension, Loads } from './dimension';
import type { LoadDetail } from './load';
import type { Problem } from './problem';
import { hotSettings, tiflashTolerance } from './settings';
import type { HotMove } from './solution';

export const schedulerName = 'balance-hot-region-scheduler';
const movesPeer = storeStateFilter({ moveRegion: true });
const transfersLeader = storeStateFilter({ transferLeader: true });
const use = specialUseFilter('hotRegion');

/** Returns the stores whose load is above the expected load, both now and throughout the last five minutes. */
export function sourcesOf(problem: Problem): readonly LoadDetail[] {
  return [...problem.details.values()].filter((detail) => {
    if (detail.peers.length === 0) return false;
    const factor = toleranceOf(detail);
    return isInRange(problem, detail, detail.low.loads, (load, expected) => load > factor * expected);
  });
}

/** Returns the stores below the expected load that may receive the peer or the leader. */
export function targetsOf(problem: Problem, source: LoadDetail, move: HotMove): readonly LoadDetail[] {
  if (belowExpected(problem).length === 0) return [];
  const { candidates, filters } = possibleTargets(problem, source, move);
  return candidates.filter(({ store }) => passes(problem.view, filters, 'target', store, schedulerName));
}

/** Returns the stores below the expected load. It is cached, because it does not depend on the peer. */
const belowExpected = remembered((problem: Problem): readonly LoadDetail[] =>
  [...problem.details.values()].filter((detail) => {
    const factor = toleranceOf(detail);
    return isInRange(problem, detail, detail.high.loads, (load, expected) => load * factor < expected);
  }),
);

interface Possible {
  readonly candidates: readonly LoadDetail[];
  readonly filters: readonly StoreFilter[];
}

function possibleTargets(problem: Problem, source: LoadDetail, { peer, region }: HotMove): Possible {
  const { view, resource } = problem;
  const all = belowExpected(problem);
  if (resource === 'write-peer') {
    const own = new Set(region.peers.map(({ storeId }) => storeId));
    const safeguard = placementSafeguard(view, region, source.store);
    return {
      candidates: all,
      filters: [movesPeer, hotTargetFilter, excludedFilter(own, own), use, safeguard],
    };
  }
  if (!peer.isLeader) return { candidates: [], filters: [] };
  const filters = [transfersLeader, use, ...leaderSafeguard(view, region, source.store, false)];
  const isFollower = ({ store }: LoadDetail) => {
    const found = peerOnStore(region, store.id);
    return found !== undefined && !isLearner(found) && found.id !== region.leader?.id;
  };
  return { candidates: all.filter(isFollower), filters };
}

function toleranceOf({ isTiflash }: LoadDetail): number {
  return hotSettings.toleranceRatio + (isTiflash ? tiflashTolerance : 0);
}

/**
 * Returns true if `check` passes now in one priority dimension, and throughout the history in one, not necessarily
 * the same. Only the first dimension counts for `write-leader`.
 */
function isInRange(
  problem: Problem,
  { expected, history, expectedHistory }: LoadDetail,
  loads: Loads,
  check: (load: number, expected: number) => boolean,
): boolean {
  const { priorities, resource } = problem;
  const looked: readonly Dimension[] = resource === 'write-leader' ? [priorities[0]] : priorities;
  const hasBeen = (dimension: Dimension) =>
    history.every((sample, at) => check(sample[dimension], expectedHistory[at]?.[dimension] ?? 0));
  return looked.some((dimension) => check(loads[dimension], expected[dimension])) && looked.some(hasBeen);
}
