/**
 * Rates a move of PD's hot-region scheduler with PD's formula v2. The scheduler balances two dimensions of the load,
 * such as bytes and keys. A move gets a score for each, and a rank for both together. Two stores are "even" if their
 * loads are equal within a tolerance. Source: tikv/pd pkg/schedule/schedulers/hot_region_rank_v2.go.
 */

import type { HotDimension } from './dimension';
import type { HotRegionProblem } from './problem';
import { hotSettings } from './settings';
import { cautiousLoads, movedRate, pendingLoad, type Solution } from './solution';

/**
 * The effect of a move in one dimension:
 * - 3: the stores become even.
 * - 2: the stores get closer to even.
 * - 1: the move overshoots slightly.
 * - 0: the balance is no worse.
 * - −1: the move overshoots by far, but the balance is no worse than before.
 * - −2: the balance is worse.
 */
export type Score = 3 | 2 | 1 | 0 | -1 | -2;

/**
 * The effect of a move in both dimensions:
 * - 4: both improve.
 * - 3: the first improves, and the second is no worse.
 * - 2: the first improves, and the second is worse.
 * - 1: the second improves, and the first is no worse.
 * - 0: the second improves, and the first is worse. The move helps only if another peer moves back.
 * - −1: the move is useless.
 */
export type HotMoveRank = 4 | 3 | 2 | 1 | 0 | -1;

/** The rank of a move, and its scores in the first and the second dimension. */
export interface Ranked {
  readonly rank: HotMoveRank;
  readonly first: Score;
  readonly second: Score;
}

/** Thresholds for `lower load / higher load`. Two stores that reach one count as even or as nearly even. */
interface EvenRatios {
  readonly even: number;
  readonly nearlyEven: number;
}

interface Ratios {
  /** The thresholds for the loads after the move. */
  readonly after: EvenRatios;
  /** The thresholds for the loads before the move. They are looser, so that a move must make a real difference. */
  readonly before: EvenRatios;
  /** A move is large enough to count if it carries this share of the load that would make the stores even. */
  readonly perceived: number;
  /** A move also counts if it carries this share of the lower of the two loads. */
  readonly minHot: number;
}

function ratiosOf(evenRatio: number, perceived: number, minHot: number): Ratios {
  const even = Math.min(Math.max(evenRatio, 0.7), 0.95);
  const nearlyEven = Math.max(2 * even - 1, even - 0.1);
  return {
    after: { even, nearlyEven },
    before: { even: even - 0.02, nearlyEven: nearlyEven - 0.03 },
    perceived,
    minHot,
  };
}

const useless: Ranked = { rank: -1, first: -2, second: -2 };

export function rankOf(problem: HotRegionProblem, solution: Solution): Ranked {
  const { priorities } = problem;
  const isTooSmall = priorities.every(
    (dimension) => movedRate(solution, dimension) < hotSettings.minRate[dimension],
  );
  if (isTooSmall) return useless;
  const [firstDimension, secondDimension] = priorities;
  const firstRatios = ratiosOf(hotSettings.greatDecRatio, 0.2, 0.02);
  // The second dimension is less strict: what is nearly even in the first counts as even in the second.
  const secondRatios = ratiosOf(firstRatios.after.nearlyEven, 0.3, 0.03);
  const first = scoreOf(problem, solution, firstDimension, firstRatios);
  const second = scoreOf(problem, solution, secondDimension, secondRatios);
  return { rank: joinScores(first, second), first, second };
}

function joinScores(first: Score, second: Score): HotMoveRank {
  if (first > 0) return second > 0 ? 4 : second === 0 ? 3 : 2;
  if (second <= 0) return -1;
  return first === 0 ? 1 : 0;
}

/**
 * Limits on the moved load, in ascending order. A move between `minImproving` and `maxImproving` improves the
 * balance. A move between `minHarmless` and `maxHarmless` does no harm.
 */
interface Bounds {
  readonly minHarmless: number;
  readonly minImproving: number;
  readonly maxImproving: number;
  readonly maxHarmless: number;
  /** True if the stores are nearly even, so only one move may be pending at a time. */
  readonly waitsForPending: boolean;
}

function scoreOf(
  problem: HotRegionProblem,
  solution: Solution,
  dimension: HotDimension,
  ratios: Ratios,
): Score {
  const { source, target } = cautiousLoads(solution, dimension);
  const isTargetFuller = source < target;
  const high = Math.max(source, target);
  const low = Math.min(source, target);
  const moved = movedRate(solution, dimension) * (isTargetFuller ? -1 : 1);
  const minRate = hotSettings.minRate[dimension];
  const [minToEven, maxToEven] = evenRange(high, low, ratios.after.even);
  // The stores are even already, so the best that a move can do is no harm.
  if (high * ratios.before.even <= low) {
    return moved >= Math.min(minToEven, -minRate) && moved <= maxToEven ? 0 : -2;
  }
  const fuller = isTargetFuller ? solution.target : solution.source;
  const tenthHottestLoad =
    problem.tenthHottestLoads.get(fuller.store.id)?.[dimension] ?? Number.POSITIVE_INFINITY;
  const bounds = boundsOf({
    high,
    low,
    ratios,
    minRate,
    tenthHottestLoad,
    minToEven,
    maxToEven,
  });
  if (moved >= bounds.minImproving && moved <= bounds.maxImproving) {
    const mustWait = bounds.waitsForPending && hasPending(solution, dimension);
    if (moved < minRate || mustWait || !gapOutlastsPending(solution, dimension, isTargetFuller)) return 0;
    if (moved < minToEven) return 2;
    return moved > maxToEven ? 1 : 3;
  }
  if (moved >= bounds.minHarmless && moved < bounds.minImproving) return 0;
  return moved > bounds.maxImproving && moved <= bounds.maxHarmless ? -1 : -2;
}

/** Returns the least and the most load to move so that the lower load ends up at least `ratio` times the higher. */
function evenRange(high: number, low: number, ratio: number): readonly [number, number] {
  return [(high * ratio - low) / (1 + ratio), (high - low * ratio) / (1 + ratio)];
}

/** The loads of the two stores in one dimension, and the limits from which `Bounds` are computed. */
interface BoundsInput {
  readonly high: number;
  readonly low: number;
  readonly ratios: Ratios;
  readonly minRate: number;
  /** The load of the fuller store's tenth-hottest peer. A move of that size is always large enough to count. */
  readonly tenthHottestLoad: number;
  /** The least and the most load that a move can carry to make the stores even. */
  readonly minToEven: number;
  readonly maxToEven: number;
}

function boundsOf({
  high,
  low,
  ratios,
  minRate,
  tenthHottestLoad,
  minToEven,
  maxToEven,
}: BoundsInput): Bounds {
  if (high * ratios.before.nearlyEven <= low) {
    const [minHarmless, maxHarmless] = evenRange(high, low, ratios.after.nearlyEven);
    return {
      minHarmless: Math.min(minHarmless, -minRate),
      minImproving: minToEven,
      maxImproving: maxToEven,
      maxHarmless,
      waitsForPending: true,
    };
  }
  // The stores are far from even. Any move to the less loaded store is an improvement, unless it is tiny or reverses
  // the imbalance.
  const minImproving = Math.min(minToEven * ratios.perceived, low * ratios.minHot, tenthHottestLoad);
  const overshootLimit = (margin: number) => maxToEven + ratios.perceived * (high - low - maxToEven - margin);
  return {
    minHarmless: -minRate,
    minImproving,
    maxImproving: overshootLimit(minImproving),
    maxHarmless: overshootLimit(0),
    waitsForPending: false,
  };
}

function hasPending({ source, target }: Solution, dimension: HotDimension): boolean {
  return pendingLoad(source, dimension) + pendingLoad(target, dimension) >= 1;
}

/** A safety factor for the load of pending moves. It is scaled up as the two stores' loads get closer. */
const pendingFactor = 2;

/** Returns true if the fuller store stays fuller in the worst case, where every pending move narrows the gap. */
function gapOutlastsPending(
  { source, target }: Solution,
  dimension: HotDimension,
  isTargetFuller: boolean,
): boolean {
  const [from, to] = isTargetFuller ? [target, source] : [source, target];
  const high = from.current.loads[dimension];
  const low = to.current.loads[dimension];
  if (high <= low) return false;
  const factor = 1 + (pendingFactor * high) / (high - low);
  return high - factor * pendingLoad(from, dimension) > low + factor * pendingLoad(to, dimension);
}
