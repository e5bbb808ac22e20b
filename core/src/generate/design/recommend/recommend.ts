/**
 * Finds the design to recommend: the cheapest sound one. A design is sound if it is likely to last the horizon, and
 * its machines are fit for production. A design "misses" a future if some resource is too small in that future.
 */

import { allowedMisses, countMissedFutures, futureCount } from '../../../answers/size/futures';
import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { queryRoles } from '../../../base/facts/query-costs';
import type { Steps } from '../../../base/steps';
import { recommendedShare } from '../../../model/results/design-result';
import { isCpuGuessed } from '../../../model/sizing/measured/query-class';
import type { DesignAttempt, DesignSearch, FoundDesign } from '../attempt';
import { grades, likelihoodOf, type Wish } from '../wish';
import { FutureLoads, type Odds } from './future-loads';
import { gradeProblemsOf, unacceptedGradeProblems, wantedGrade } from './grades';

/** The amount by which `nearestDesign` lowers the required share of the futures after each failed search. */
const shareStep = 0.05;

const knownFutureLoads = remembered((_: FoundDesign) => new Map<string, FutureLoads>());

/** Returns the futures of a design's demand, for the horizon and the query costs of the wish. */
function futureLoadsOf({ options: { horizon }, costs }: Wish, found: FoundDesign): FutureLoads {
  const make = () => new FutureLoads(found.described.demand, horizon, costs);
  return cached(knownFutureLoads(found), `${horizon} ${costs}`, make);
}

/**
 * Searches for a design that is large enough in the given `share` of the futures. If that fails for a new cluster (no
 * `--from`), a second search may add spare TiDB servers (`tradesTidb`). TiDB is then too small in fewer futures, so the
 * stores may be too small in more.
 */
export function* lastingDesign(
  wish: Wish,
  cheapest: FoundDesign,
  share: number,
  search: DesignSearch,
): Steps<DesignAttempt> {
  const { from } = wish.options;
  const futureLoads = futureLoadsOf(wish, cheapest);
  const odds = { futureLoads, misses: allowedMisses(share) };
  const attempt = yield* searchWithinOdds(wish, odds, search);
  const isFinal = attempt.found || from || wish.tradesTidb;
  return isFinal ? attempt : yield* searchWithinOdds({ ...wish, tradesTidb: true }, odds, search);
}

/** Searches for a design that is too small in at most `odds.misses` futures. */
function* searchWithinOdds(wish: Wish, odds: Odds, search: DesignSearch): Steps<DesignAttempt> {
  // Check each result, and repeat the search with fewer allowed misses until the result is good enough. A design may
  // miss more futures than the search aimed at, for two reasons: `--from` sizes each resource separately, and
  // different hardware changes the futures slightly.
  for (let stride = 1, { misses } = odds; ; stride *= 2) {
    const attempt = yield* search(withOdds(wish, { ...odds, misses }));
    const missed = attempt.found ? futureCount * (1 - likelihoodOf(wish, attempt.found.described)) : 0;
    if (missed <= odds.misses) return attempt;
    if (misses === 0) return { rejected: [] };
    misses = Math.max(0, misses - Math.max(stride, Math.floor((missed - odds.misses) / 2)));
  }
}

/** Returns the wish for a design that is too small in at most `odds.misses` futures. */
export function withOdds(wish: Wish, odds: Odds): Wish {
  return { ...wish, reserve: odds.futureLoads.reserve(odds.misses), odds };
}

/** Returns true if a design meets all requirements for a recommendation. */
export function isSound(wish: Wish, found: FoundDesign): boolean {
  return (
    unacceptedGradeProblems(wish, found).length === 0 &&
    likelihoodOf(wish, found.described) >= recommendedShare
  );
}

/** Returns the sound design to order, or the reasons why there is none. */
export function* soundDesign(wish: Wish, cheapest: FoundDesign, search: DesignSearch): Steps<DesignAttempt> {
  const { horizon, from } = wish.options;
  const cheapestIfSound = isSound(wish, cheapest) ? { found: cheapest, rejected: [] } : undefined;
  const tidbMisses = countMissedFutures(cheapest.described, horizon, 'tidb', wish.costs);
  // TiDB may cause only a part of the allowed misses. If it causes more in a new cluster, search for another design
  // even though the cheapest is sound.
  if (cheapestIfSound && (from || tidbMisses === 0 || tidbMisses <= futureLoadsOf(wish, cheapest).tidbMisses))
    return cheapestIfSound;
  const attempt = yield* lastingDesign(
    { ...wish, grade: wantedGrade(wish) },
    cheapest,
    recommendedShare,
    search,
  );
  // The search is meant to add capacity. If it found no design that costs more, keep the sound cheapest one.
  return cheapestIfSound && (attempt.found?.design.costPerMonth ?? 0) <= cheapest.design.costPerMonth
    ? cheapestIfSound
    : attempt;
}

/**
 * Returns the design that also keeps a margin for a guessed cost of a query. It is undefined if the recommended design
 * has that margin already, or if the machines or the budget allow none.
 */
export function* cpuMarginDesign(
  wish: Wish,
  recommended: FoundDesign,
  search: DesignSearch,
): Steps<FoundDesign | undefined> {
  const { subject } = recommended.described.demand;
  const isGuessed = queryRoles.some((role) => isCpuGuessed(subject, role));
  if (!isGuessed || likelihoodOf(wish, recommended.described) < recommendedShare) return undefined;
  const { found } = yield* soundDesign(withCpuMargin(wish), recommended, search);
  return found === recommended ? undefined : found;
}

/** Returns the wish with a margin for a guessed cost of a query. */
export function withCpuMargin(wish: Wish): Wish {
  return { ...wish, costs: 'any' };
}

/**
 * Returns the best fallback when the catalogue or the budget allows no sound design. It accepts these compromises, in
 * order:
 * 1. machines that are fit only for tests;
 * 2. less spare capacity;
 * 3. machines that are too small even for tests.
 */
export function* nearestDesign(wish: Wish, cheapest: FoundDesign, search: DesignSearch): Steps<FoundDesign> {
  const gradeProblems = gradeProblemsOf(wish, cheapest);
  const cheapestLikelihood = likelihoodOf(wish, cheapest.described);
  const isTooSmallForTests = gradeProblems.some(({ grade }) => grade === 'any');
  // Skip the best grade of machines, `production`. That leaves `tests` and `any`.
  for (const grade of grades.slice(1)) {
    const relaxedWish = { ...wish, grade, tradesTidb: true };
    const baseline = isTooSmallForTests && grade === 'tests' ? (yield* search(relaxedWish)).found : cheapest;
    if (baseline === undefined) continue;
    const baselineLikelihood =
      baseline === cheapest ? cheapestLikelihood : likelihoodOf(wish, baseline.described);
    // Lower the required share of the futures step by step, as long as it is above the baseline's share.
    for (let share = recommendedShare; share > baselineLikelihood; share -= shareStep) {
      const { found } = yield* lastingDesign(relaxedWish, cheapest, share, search);
      if (found !== undefined) return found;
    }
    return baseline;
  }
  return cheapest;
}
