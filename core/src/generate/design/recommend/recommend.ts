/** The design to order: the cheapest that is likely to last, on machines for production. */

import { futureCount, holdsOf, missesFor, missesOf } from '../../../answers/size/futures';
import { remembered } from '../../../base/collections/remembered';
import type { Steps } from '../../../base/steps';
import { recommendedShare } from '../../../model/results/design-result';
import type { Attempt, Found, Search } from '../attempt';
import { grades, type Wish } from '../wish';
import { flawsOf, unwantedFlaws, wantedGrade } from './grades';
import { type Odds, Room } from './room';

/** Where no design reaches `recommendedShare`, it is lowered by so much at a time. */
const shareStep = 0.05;

const roomOf = remembered(({ cluster }: Found, horizon: string) => new Room(cluster.demand, Number(horizon)));

/**
 * Returns a design that holds in this `share` of the futures, with all resources together. Only where catalogue or
 * budget allow none otherwise, TiDB gets more servers than its own load asks for.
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
  // `--from` counts for each work alone, and other hardware changes the futures a little, so the files decide.
  for (let stride = 1, { misses } = odds; ; stride *= 2) {
    const attempt = yield* search(withOdds(wish, { ...odds, misses }));
    const missed = attempt.found ? futureCount * (1 - holdsOf(attempt.found.cluster, horizon)) : 0;
    if (missed <= odds.misses) return attempt;
    if (misses === 0) return { rejected: [] };
    misses = Math.max(0, misses - Math.max(stride, Math.floor((missed - odds.misses) / 2)));
  }
}

/** Returns the wish for a design that keeps these odds. */
export function withOdds(wish: Wish, odds: Odds): Wish {
  return { ...wish, reserve: odds.room.reserve(odds.misses), odds };
}

/** Whether a design has all that is asked of a recommended one. */
export function isSound(wish: Wish, found: Found): boolean {
  const { horizon } = wish.options;
  return unwantedFlaws(wish, found).length === 0 && holdsOf(found.cluster, horizon) >= recommendedShare;
}

/** Returns the sound design to order, or what stands in its way. */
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
 * Where catalogue or budget allow no sound design, the nearest: machines for tests before less room, and less room before
 * machines that are too small even for tests.
 */
export function* nearestDesign(wish: Wish, cheapest: Found, search: Search): Steps<Found> {
  const { horizon } = wish.options;
  const flaws = flawsOf(wish, cheapest);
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
