/** The cheapest machines for all roles that together miss only so many futures. */

import { sum } from '../../../base/collections/sum';
import { mapInSteps, type Steps } from '../../../base/steps';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import type { Choice } from '../candidate';
import { costOf } from '../catalogue';
import type { MachineSearch } from '../machine-search';
import type { Reserve, Room } from './room';

interface Offer extends Choice {
  readonly cost: number;
  readonly missed: ReadonlySet<Reserve>;
}

/** A count of a machine that has yet to be judged. */
interface Open extends Choice {
  /** What it was counted for. */
  readonly reserve: Reserve;
  /** The futures that the count before it misses. More nodes can miss no others. */
  readonly doubtful: readonly Reserve[];
}

const priceOf = ({ machine, count }: Choice) => count * costOf(machine);

/** What one role can have, the cheapest first, with the futures that it misses. Each is worked out when it is asked for. */
export class Offers {
  private readonly known: Offer[] = [];
  private readonly open: Open[] = [];
  private readonly passed: CatalogueMachine[];

  constructor(
    private readonly search: MachineSearch,
    banned: readonly CatalogueMachine[],
    private readonly room: Room,
    private readonly misses: number,
  ) {
    this.passed = [...banned];
  }

  /** Undefined where there are no more that cost less than `below`. */
  *at(index: number, below = Number.POSITIVE_INFINITY): Steps<Offer | undefined> {
    while (this.known.length <= index && this.known.at(-1)?.missed.size !== 0) {
      const [started] = this.open.sort((a, b) => priceOf(a) - priceOf(b) || a.count - b.count);
      const bound = Math.min(below, started === undefined ? below : priceOf(started));
      const fresh = yield* this.search.cheapest(this.passed, bound);
      if (fresh !== undefined) {
        this.passed.push(fresh.machine);
        this.judge({ ...fresh, reserve: this.room.reserve(this.misses), doubtful: this.room.futures });
      } else if (started !== undefined && priceOf(started) < below) {
        this.open.shift();
        this.judge(started);
      } else break;
      yield;
    }
    const offer = this.known[index];
    return offer !== undefined && offer.cost < below ? offer : undefined;
  }

  /** Also opens the next count of the machine: the one that is enough in the future that this one misses most narrowly. */
  private judge({ machine, count, reserve, doubtful }: Open): void {
    const { lacks } = this.search.sized(machine, reserve);
    const short = doubtful
      .flatMap((future) => {
        const [worst] = lacks(future);
        return worst === undefined ? [] : [{ future, excess: worst.use / worst.limit }];
      })
      .sort((a, b) => a.excess - b.excess)
      .map(({ future }) => future);
    const missed = new Set(short);
    const isBeaten = this.known.some((one) => [...one.missed].every((future) => missed.has(future)));
    if (missed.size <= this.misses && !isBeaten)
      this.known.push({ machine, count, cost: priceOf({ machine, count }), missed });
    // Where it misses too many, the next count has to take all of the excess.
    for (const next of short.slice(Math.max(0, short.length - this.misses - 1))) {
      const more = Math.max(count, this.search.sized(machine, next).count);
      // The machine is too small for this future, but more of it may still take another.
      if (!Number.isFinite(more)) continue;
      if (more <= (machine.available ?? more))
        this.open.push({
          machine,
          count: more,
          reserve: next,
          doubtful: short.filter((one) => one !== next),
        });
      return;
    }
  }
}

/**
 * One offer of each role. The futures that they miss add up, so room for one role may save room for another. Undefined
 * where every choice misses more than `misses`.
 */
export function* cheapestTogether(roles: readonly Offers[], misses: number): Steps<Choice[] | undefined> {
  const firsts = yield* mapInSteps(roles, (offers) => offers.at(0));
  if (firsts.includes(undefined)) return undefined;
  let best: { readonly chosen?: Choice[]; readonly cost: number } = { cost: Number.POSITIVE_INFINITY };
  function* extend(chosen: Offer[], missed: ReadonlySet<Reserve>): Steps<void> {
    const cost = sum(chosen.map((one) => one.cost));
    const offers = roles[chosen.length];
    if (offers === undefined) {
      best = { chosen: chosen.map(({ machine, count }) => ({ machine, count })), cost };
      return;
    }
    const least = cost + sum(firsts.slice(chosen.length + 1).map((one) => one?.cost ?? 0));
    for (let index = 0; ; index++) {
      const offer = yield* offers.at(index, best.cost - least - 1e-6);
      if (offer === undefined) return;
      const all = new Set([...missed, ...offer.missed]);
      if (all.size <= misses) yield* extend([...chosen, offer], all);
      if (all.size === missed.size) return;
    }
  }
  yield* extend([], new Set());
  return best.chosen;
}
