/**
 * Rates a move with PD's formula v2: a score for each of the two dimensions, and a rank for both together. Two stores
 * are "level" if their loads are nearly equal. Source: tikv/pd pkg/schedule/schedulers/hot_region_rank_v2.go.
 */

import type { Dimension } from './dimension';
import type { Problem } from './problem';
import { hotSettings } from './settings';
import { cautiousLoads, movedRate, pendingLoad, type Solution } from './solution';

/**
 * The effect of a move in one dimension. 3: the stores become level. 2: closer to level. 1: slightly overshoots. 0:
 * no worse. −1: overshoots by far, but is no worse than before. −2: worse.
 */
export type Score = 3 | 2 | 1 | 0 | -1 | -2;

/**
 * The effect of a move in both dimensions. 4: both improve. 3: the first improves and the second is no worse. 2: the
 * first improves and the second is worse. 1: only the second improves. 0: useful only in a swap. −1: useless.
 */
export type Rank = 4 | 3 | 2 | 1 | 0 | -1;

export interface Ranked {
  readonly rank: Rank;
  readonly first: Score;
  readonly second: Score;
}

/** The ratios of the lower to the higher load from which two stores count as level, and as nearly level. */
interface Levels {
  readonly level: number;
  readonly nearlyLevel: number;
}

interface Ratios {
  /** The ratios after the move. They are stricter than those before it, so that a move makes a real difference. */
  readonly after: Levels;
  readonly before: Levels;
  readonly perceived: number;
  readonly minHot: number;
}

function ratiosOf(wanted: number, perceived: number, minHot: number): Ratios {
  const level = Math.min(Math.max(wanted, 0.7), 0.95);
  const nearlyLevel = Math.max(2 * level - 1, level - 0.1);
  return {
    after: { level, nearlyLevel },
    before: { level: level - 0.02, nearlyLevel: nearlyLevel - 0.03 },
    perceived,
    minHot,
  };
}

const useless: Ranked = { rank: -1, first: -2, second: -2 };

export function rankOf(problem: Problem, solution: Solution): Ranked {
  const { priorities } = problem;
  const isTooSmall = priorities.every(
    (dimension) => movedRate(solution, dimension) < hotSettings.minRate[dimension],
  );
  if (isTooSmall) return useless;
  const [one, two] = priorities;
  const ofFirst = ratiosOf(hotSettings.greatDecRatio, 0.2, 0.02);
  // The second dimension is less strict: what is nearly level in the first counts as level in the second.
  const ofSecond = ratiosOf(ofFirst.after.nearlyLevel, 0.3, 0.03);
  const first = scoreOf(problem, solution, one, ofFirst);
  const second = scoreOf(problem, solution, two, ofSecond);
  return { rank: joinScores(first, second), first, second };
}

function joinScores(first: Score, second: Score): Rank {
  if (first > 0) return second > 0 ? 4 : second === 0 ? 3 : 2;
  if (second <= 0) return -1;
  return first === 0 ? 1 : 0;
}

interface Bounds {
  readonly least: number;
  readonly better: number;
  readonly tooMuch: number;
  readonly most: number;
  /** True if the stores are nearly level, so only one move may be pending at a time. */
  readonly waitsForPending: boolean;
}

function scoreOf(problem: Problem, solution: Solution, dimension: Dimension, ratios: Ratios): Score {
  const { source, target } = cautiousLoads(solution, dimension);
  const isReverse = source < target;
  const high = Math.max(source, target);
  const low = Math.min(source, target);
  const moved = movedRate(solution, dimension) * (isReverse ? -1 : 1);
  const minRate = hotSettings.minRate[dimension];
  const [fromLevel, toLevel] = levelRange(high, low, ratios.after.level);
  if (high * ratios.before.level <= low) {
    return moved >= Math.min(fromLevel, -minRate) && moved <= toLevel ? 0 : -2;
  }
  const fuller = isReverse ? solution.target : solution.source;
  const tenth = problem.tenth.get(fuller.store.id)?.[dimension] ?? Number.POSITIVE_INFINITY;
  const bounds = boundsOf({ high, low, ratios, minRate, tenth, fromLevel, toLevel });
  if (moved >= bounds.better && moved <= bounds.tooMuch) {
    const waits = bounds.waitsForPending && hasPending(solution, dimension);
    if (moved < minRate || waits || !isTolerable(solution, dimension, isReverse)) return 0;
    if (moved < fromLevel) return 2;
    return moved > toLevel ? 1 : 3;
  }
  if (moved >= bounds.least && moved < bounds.better) return 0;
  return moved > bounds.tooMuch && moved <= bounds.most ? -1 : -2;
}

/** Returns the least and the most load to move so that the two stores are level within `ratio`. */
function levelRange(high: number, low: number, ratio: number): readonly [number, number] {
  return [(high * ratio - low) / (1 + ratio), (high - low * ratio) / (1 + ratio)];
}

interface Range {
  readonly high: number;
  readonly low: number;
  readonly ratios: Ratios;
  readonly minRate: number;
  readonly tenth: number;
  readonly fromLevel: number;
  readonly toLevel: number;
}

function boundsOf({ high, low, ratios, minRate, tenth, fromLevel, toLevel }: Range): Bounds {
  if (high * ratios.before.nearlyLevel <= low) {
    const [least, most] = levelRange(high, low, ratios.after.nearlyLevel);
    return {
      least: Math.min(least, -minRate),
      better: fromLevel,
      tooMuch: toLevel,
      most,
      waitsForPending: true,
    };
  }
  // Any move from the higher to the lower store is an improvement, unless it is tiny or reverses the imbalance.
  const better = Math.min(fromLevel * ratios.perceived, low * ratios.minHot, tenth);
  const beyond = (floor: number) => toLevel + ratios.perceived * (high - low - toLevel - floor);
  return { least: -minRate, better, tooMuch: beyond(better), most: beyond(0), waitsForPending: false };
}

function hasPending({ source, target }: Solution, dimension: Dimension): boolean {
  return pendingLoad(source, dimension) + pendingLoad(target, dimension) >= 1;
}

/** The base factor by which pending loads are amplified. The amplification grows as the two loads get closer. */
const pendingFactor = 2;

function isTolerable({ source, target }: Solution, dimension: Dimension, isReverse: boolean): boolean {
  const [from, to] = isReverse ? [target, source] : [source, target];
  const high = from.current.loads[dimension];
  const low = to.current.loads[dimension];
  if (high <= low) return false;
  const factor = 1 + (pendingFactor * high) / (high - low);
  return high - factor * pendingLoad(from, dimension) > low + factor * pendingLoad(to, dimension);
}
