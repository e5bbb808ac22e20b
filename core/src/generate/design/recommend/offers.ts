/**
 * Finds the cheapest machines for all roles that together miss at most a given number of futures. A choice misses a
 * future if it lacks capacity in that future. An offer is one role's machine and count, with the futures that it
 * misses.
 */

import { sum } from '../../../base/collections/sum';
import { mapInSteps, type Steps } from '../../../base/steps';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import type { Choice } from '../candidate';
import { costOf } from '../catalogue';
import type { MachineSearch } from '../machine-search';
import type { Odds, Reserve, Room } from './room';

interface Offer extends Choice {
  readonly cost: number;
  readonly missed: ReadonlySet<Reserve>;
}

/** A count of a machine that has yet to be judged. */
interface Open extends Choice {
  /** The reserve that the count was computed for. */
  readonly reserve: Reserve;
  /** The futures that the previous count misses. A higher count cannot miss any others. */
  readonly doubtful: readonly Reserve[];
}

const priceOf = ({ machine, count }: Choice) => count * costOf(machine);

/** The offers for one role, cheapest first. Each offer is computed on demand. */
class Offers {
  private readonly known: Offer[] = [];
  private readonly open: Open[] = [];
  private readonly passed: Set<CatalogueMachine>;

  constructor(
    private readonly search: MachineSearch,
    banned: readonly CatalogueMachine[],
    private readonly room: Room,
    private readonly misses: number,
  ) {
    this.passed = new Set(banned);
  }

  /** Returns the offer at `index`, or undefined if no such offer costs less than `below`. */
  *at(index: number, below = Number.POSITIVE_INFINITY): Steps<Offer | undefined> {
    while (this.known.length <= index && this.known.at(-1)?.missed.size !== 0) {
      const [started] = this.open.sort((a, b) => priceOf(a) - priceOf(b) || a.count - b.count);
      const bound = Math.min(below, started === undefined ? below : priceOf(started));
      const fresh = yield* this.search.cheapest(this.passed, bound);
      if (fresh !== undefined) {
        for (const machine of this.search.coveredBy(fresh.machine)) this.passed.add(machine);
        this.judge({ ...fresh, reserve: this.search.reserve, doubtful: this.room.futures });
      } else if (started !== undefined && priceOf(started) < below) {
        this.open.shift();
        this.judge(started);
      } else break;
      yield;
    }
    const offer = this.known[index];
    return offer !== undefined && offer.cost < below ? offer : undefined;
  }

  /** Judges a count, and queues the machine's next count: the one that covers the most narrowly missed future. */
  private judge({ machine, count, reserve, doubtful }: Open): void {
    const { excess } = this.search.sized(machine, reserve);
    const short = doubtful.filter((future) => excess(future) > 0).sort((a, b) => excess(a) - excess(b));
    const missed = new Set(short);
    const isBeaten = this.known.some((one) => [...one.missed].every((future) => missed.has(future)));
    if (missed.size <= this.misses && !isBeaten)
      this.known.push({ machine, count, cost: priceOf({ machine, count }), missed });
    // If the count misses too many futures, the next count must cover all futures beyond the allowed number.
    for (const next of short.slice(Math.max(0, short.length - this.misses - 1))) {
      const more = Math.max(count, this.search.sized(machine, next).count);
      // The machine is too small for this future, but more such machines may still cover another future.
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

/** The search of one role, and the machines that the role must not use. */
export type RoleSearch = readonly [search: MachineSearch, banned: readonly CatalogueMachine[]];

/**
 * Returns one choice for each role, or undefined if no combination meets the odds. Unless `tradesTidb` is set, TiDB
 * is counted for its own load, and the other roles share the remaining misses.
 */
export function* lastingChoices(
  roles: readonly RoleSearch[],
  { room, misses }: Odds,
  tradesTidb = false,
): Steps<Choice[] | undefined> {
  const offersOf = ([search, banned]: RoleSearch, most = misses) => new Offers(search, banned, room, most);
  const tidb = tradesTidb ? undefined : roles.find(([{ role }]) => role === 'tidb');
  const others = roles.filter((one) => one !== tidb).map((one) => offersOf(one));
  if (tidb === undefined) return yield* cheapestTogether(others, misses, room.beyondPd);
  const own = yield* offersOf(tidb, room.tidbMisses).at(0);
  if (own === undefined) return undefined;
  // TiDB keeps its share of the misses even if its rounded count covers them. Otherwise more queries could lead to
  // fewer stores.
  const kept = own.cost > tidb[0].leastCost ? room.byTidbLoad.slice(0, room.tidbPartOf(misses)) : [];
  const chosen = yield* cheapestTogether(others, misses, [...room.beyondPd, ...own.missed, ...kept]);
  return chosen?.toSpliced(roles.indexOf(tidb), 0, { machine: own.machine, count: own.count });
}

/** The cost bounds that the search tries in turn, as fractions above the sum of each role's cheapest offer. */
const margins = [0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.28];

/**
 * Returns the cheapest combination of one offer for each role, or undefined if every combination misses more than
 * `misses` futures. The missed futures add up, so spare capacity in one role may save some in another. The `lost`
 * futures are missed by every choice.
 */
function* cheapestTogether(
  roles: readonly Offers[],
  misses: number,
  lost: readonly Reserve[],
): Steps<Choice[] | undefined> {
  if (new Set(lost).size > misses) return undefined;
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
  // Without a bound, every offer of a later role would be tried with first offers that already use up all misses.
  const lowest = sum(firsts.map((one) => one?.cost ?? 0));
  for (const cost of [...margins.map((margin) => (1 + margin) * lowest), Number.POSITIVE_INFINITY]) {
    best = { cost };
    yield* extend([], new Set(lost));
    if (best.chosen !== undefined) break;
  }
  return best.chosen;
}
