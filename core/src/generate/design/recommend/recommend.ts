/** The design to order: the cheapest that is likely to last, on machines for production. */

import { usualHorizon } from '../../../answers/size/count-nodes';
import { remembered } from '../../../base/collections/remembered';
import type { Steps } from '../../../base/steps';
import { recommendedShare } from '../../../model/results/design-result';
import type { Attempt, Found, Search } from '../attempt';
import { futureCount, holdsOf, missesFor } from '../futures';
import { grades, type Wish } from '../wish';
import { flawsOf, unwantedFlaws, wantedGrade } from './grades';
import { Room } from './room';

/** Where no design reaches `recommendedShare`, it is lowered by so much at a time. */
const shareStep = 0.05;

const roomOf = remembered(({ cluster }: Found, horizon: string) => new Room(cluster, Number(horizon)));

/** The cheapest design that holds in this `share` of the futures, with all resources together. */
export function* lasting(wish: Wish, cheapest: Found, share: number, search: Search): Steps<Attempt> {
  const { horizon = usualHorizon } = wish.options;
  const room = roomOf(cheapest, `${horizon}`);
  let misses = missesFor(share);
  // `--from` counts for each work alone, and other hardware changes the futures a little, so the files decide.
  for (let stride = 1; ; stride *= 2) {
    const attempt = yield* search({ ...wish, reserve: room.reserve(misses), odds: { room, misses } });
    const holds = attempt.found === undefined ? share : holdsOf(attempt.found.cluster, horizon);
    if (holds >= share) return attempt;
    if (misses === 0) return { rejected: [] };
    misses = Math.max(0, misses - Math.max(stride, Math.floor(((share - holds) * futureCount) / 2)));
  }
}

/** Whether a design has all that is asked of a recommended one. */
export function isSound(wish: Wish, found: Found): boolean {
  const { horizon = usualHorizon } = wish.options;
  return unwantedFlaws(wish, found).length === 0 && holdsOf(found.cluster, horizon) >= recommendedShare;
}

/** The cheapest sound design, or what stands in its way. */
export function* soundDesign(wish: Wish, cheapest: Found, search: Search): Steps<Attempt> {
  if (isSound(wish, cheapest)) return { found: cheapest, rejected: [] };
  return yield* lasting({ ...wish, grade: wantedGrade(wish) }, cheapest, recommendedShare, search);
}

/**
 * Where catalogue or budget allow no sound design, the nearest: machines for tests before less room, and less room before
 * machines that are too small even for tests.
 */
export function* nearestDesign(wish: Wish, cheapest: Found, search: Search): Steps<Found> {
  const { horizon = usualHorizon } = wish.options;
  const flaws = flawsOf(wish, cheapest);
  const holds = holdsOf(cheapest.cluster, horizon);
  const isWeak = flaws.some(({ grade }) => grade === 'any');
  for (const grade of grades.slice(1)) {
    const own = { ...wish, grade };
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
