/**
 * Finds the design to recommend: the cheapest sound one. A design is sound if it is likely to last the horizon, and
 * its machines are fit for production.
 */

import { futureCount, holdsOf, missesFor, missesOf } from '../../../answers/size/futures';
import { remembered } from '../../../base/collections/remembered';
import type { Steps } from '../../../base/steps';
import { recommendedShare } from '../../../model/results/design-result';
import type { Attempt, Found, Search } from '../attempt';
import { grades, type Wish } from '../wish';
import { gradeProblemsOf, unacceptedGradeProblems, wantedGrade } from './grades';
import { type Odds, Room } from './room';

/** The step by which the required share is lowered if no design reaches `recommendedShare`. */
const shareStep = 0.05;

const roomOf = remembered(({ cluster }: Found, horizon: string) => new Room(cluster.demand, Number(horizon)));

/**
 * Returns a design whose resources are all enough in this `share` of the futures. TiDB has more servers than its own
 * load needs only if the catalogue or the budget allows no other design.
 */
export function* lasting(wish: Wish, cheapest: Found, share: number, search: Search): Steps<Attempt> {
  const { horizon, from } = wish.options;
  const room = roomOf(cheapest, `${horizon}`);
  const odds = { room, misses: missesFor(share) };
  const attempt = yield* keeping(wish, odds, search);
  const isLast = attempt.found || from || wish.tradesTidb;
  return isLast ? attempt : yield* keeping({ ...wish, tradesTidb: true }, odds, search);
}

function* keeping(wish: Wish, odds: Odds, search: Search): Steps<Attempt> {
  const { horizon } = wish.options;
  // Check the resulting files, because `--from` counts each work alone, and other hardware changes the futures
  // slightly.
  for (let stride = 1, { misses } = odds; ; stride *= 2) {
    const attempt = yield* search(withOdds(wish, { ...odds, misses }));
    const missed = attempt.found ? futureCount * (1 - holdsOf(attempt.found.cluster, horizon)) : 0;
    if (missed <= odds.misses) return attempt;
    if (misses === 0) return { rejected: [] };
    misses = Math.max(0, misses - Math.max(stride, Math.floor((missed - odds.misses) / 2)));
  }
}

/** Returns the wish for a design that meets these odds. */
export function withOdds(wish: Wish, odds: Odds): Wish {
  return { ...wish, reserve: odds.room.reserve(odds.misses), odds };
}

/** Returns true if a design meets all requirements for a recommendation. */
export function isSound(wish: Wish, found: Found): boolean {
  const { horizon } = wish.options;
  return (
    unacceptedGradeProblems(wish, found).length === 0 && holdsOf(found.cluster, horizon) >= recommendedShare
  );
}

/** Returns the sound design to order, or the reasons why there is none. */
export function* soundDesign(wish: Wish, cheapest: Found, search: Search): Steps<Attempt> {
  const { horizon, from } = wish.options;
  const plain = isSound(wish, cheapest) ? { found: cheapest, rejected: [] } : undefined;
  const tidbMisses = missesOf(cheapest.cluster, horizon, 'tidb');
  if (plain && (from || tidbMisses === 0 || tidbMisses <= roomOf(cheapest, `${horizon}`).tidbMisses))
    return plain;
  const attempt = yield* lasting({ ...wish, grade: wantedGrade(wish) }, cheapest, recommendedShare, search);
  return plain && (attempt.found?.design.costPerMonth ?? 0) <= cheapest.design.costPerMonth ? plain : attempt;
}

/**
 * Returns the nearest design if the catalogue or the budget allows no sound one. It first accepts machines for tests,
 * then less spare capacity, and last machines that are too small even for tests.
 */
export function* nearestDesign(wish: Wish, cheapest: Found, search: Search): Steps<Found> {
  const { horizon } = wish.options;
  const flaws = gradeProblemsOf(wish, cheapest);
  const holds = holdsOf(cheapest.cluster, horizon);
  const isWeak = flaws.some(({ grade }) => grade === 'any');
  for (const grade of grades.slice(1)) {
    const own = { ...wish, grade, tradesTidb: true };
    const plain = isWeak && grade === 'tests' ? (yield* search(own)).found : cheapest;
    if (plain === undefined) continue;
    const least = plain === cheapest ? holds : holdsOf(plain.cluster, horizon);
    for (let share = recommendedShare; share > least; share -= shareStep) {
      const { found } = yield* lasting(own, cheapest, share, search);
      if (found !== undefined) return found;
    }
    return plain;
  }
  return cheapest;
}
