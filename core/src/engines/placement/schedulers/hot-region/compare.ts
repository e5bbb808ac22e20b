/**
 * Compares two solutions of PD's hot-region scheduler.
 * - A solution moves a hot peer (`main`) from a source store to a target, and may move another peer back (`revert`).
 * - A dimension is a kind of load: bytes, keys or queries. The scheduler balances two of them (`priorities`).
 * - A solution has a score for each of the two dimensions, and a rank for both together. Higher is better.
 *
 * Source: tikv/pd hot_region_rank_v2.go, betterThan, and hot_region_solver.go.
 */
import { remembered } from '../../../../base/collections/remembered';
import { type HotDimension, type Loads, mapLoads } from './dimension';
import type { LoadDetail, StoreLoad } from './load';
import type { HotRegionProblem } from './problem';
import type { Ranked, Score } from './rank';
import { movedRate, type Solution } from './solution';

export interface RankedSolution extends Solution {
  readonly ranked: Ranked;
}

/** Moved loads are compared in whole steps of this size, so that small differences do not count. */
const rateStep: Readonly<Record<HotDimension, number>> = { byte: 100, key: 10, query: 10 };

/** Returns true if `candidate` is strictly better than `best`. */
export function isBetter(
  problem: HotRegionProblem,
  candidate: RankedSolution,
  best: RankedSolution,
): boolean {
  const rankDifference = candidate.ranked.rank - best.ranked.rank;
  if (rankDifference !== 0) return rankDifference > 0;
  if ((candidate.revert === undefined) !== (best.revert === undefined)) return candidate.revert === undefined;
  const storeComparison =
    compareSources(problem, candidate.source, best.source) ||
    compareTargets(problem, candidate.target, best.target);
  if (storeComparison !== 0) return storeComparison < 0;
  if (candidate.main.peer === best.main.peer) return false;
  const [firstDimension, secondDimension] = problem.priorities;
  const firstComparison = comparePeers(
    firstDimension,
    candidate,
    best,
    candidate.ranked.first,
    best.ranked.first,
  );
  const secondComparison = comparePeers(
    secondDimension,
    candidate,
    best,
    candidate.ranked.second,
    best.ranked.second,
  );
  // A solution of rank 1 improves only the second dimension, so that dimension decides first.
  return (
    (candidate.ranked.rank === 1
      ? secondComparison || firstComparison
      : firstComparison || secondComparison) > 0
  );
}

/**
 * Returns a positive number if `candidate` is better in one dimension. The score decides first, and then the moved
 * load. A score of 2 means that the move is too small to balance the stores, so more load is better. Otherwise less
 * is better.
 */
function comparePeers(
  dimension: HotDimension,
  candidate: Solution,
  best: Solution,
  candidateScore: Score,
  bestScore: Score,
): number {
  if (candidateScore !== bestScore) return candidateScore - bestScore;
  const step = rateStep[dimension];
  const difference =
    wholeSteps(movedRate(candidate, dimension), step) - wholeSteps(movedRate(best, dimension), step);
  return candidateScore === 2 ? difference : -difference;
}

/** Returns the number of whole steps from `zero` to `value`. */
function wholeSteps(value: number, step: number, zero = 0): number {
  return step > 0 ? Math.trunc((value - zero) / step) : 0;
}

/** Returns a negative number if `a` is the better source. More load wins, and on a tie the smaller pending change. */
function compareSources(problem: HotRegionProblem, a: LoadDetail, b: LoadDetail): number {
  if (a === b) return 0;
  // A store has a load now and a load after the pending moves. `low` is the lower of the two, and `high` the higher.
  return (
    -compareLoads(problem, a.low, b.low, extremesOf(problem).highest) || comparePendingChanges(problem, a, b)
  );
}

/** Returns a negative number if `a` is the better target. Less load wins, and on a tie the smaller pending change. */
function compareTargets(problem: HotRegionProblem, a: LoadDetail, b: LoadDetail): number {
  if (a === b) return 0;
  return (
    compareLoads(problem, a.high, b.high, extremesOf(problem).lowest) || comparePendingChanges(problem, a, b)
  );
}

/** Returns the highest `low` load and the lowest `high` load of all stores. */
const extremesOf = remembered(({ details }: HotRegionProblem) => {
  const stores = [...details.values()];
  return {
    highest: mapLoads((dimension) => Math.max(...stores.map(({ low }) => low.loads[dimension]))),
    lowest: mapLoads((dimension) => Math.min(...stores.map(({ high }) => high.loads[dimension]))),
  };
});

/** Compares loads by the first dimension and then by the second, in whole steps counted from `zero`. */
function compareLoads(
  { priorities, step }: HotRegionProblem,
  a: StoreLoad,
  b: StoreLoad,
  zero: Loads,
): number {
  for (const dimension of priorities) {
    const stepSize = step.loads[dimension];
    const origin = zero[dimension];
    const difference =
      wholeSteps(a.loads[dimension], stepSize, origin) - wholeSteps(b.loads[dimension], stepSize, origin);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Compares how much the pending moves will change two stores. Returns a negative number if `a` changes less. */
function comparePendingChanges(
  { resource, priorities, step }: HotRegionProblem,
  a: LoadDetail,
  b: LoadDetail,
): number {
  const pendingChange = ({ high, low }: LoadDetail, dimension: HotDimension) =>
    high.loads[dimension] - low.loads[dimension];
  const byLoad = (dimension: HotDimension) => {
    const stepSize = step.loads[dimension];
    return (
      wholeSteps(pendingChange(a, dimension), stepSize) - wholeSteps(pendingChange(b, dimension), stepSize)
    );
  };
  const [firstDimension, secondDimension] = priorities;
  if (resource !== 'write-leader') return byLoad(firstDimension);
  const pendingPeerSteps = ({ high, low }: LoadDetail) =>
    wholeSteps(high.hotPeerCount - low.hotPeerCount, step.hotPeers);
  return pendingPeerSteps(a) - pendingPeerSteps(b) || byLoad(firstDimension) || byLoad(secondDimension);
}
