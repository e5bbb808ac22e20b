/** The cheapest machines for all roles that together miss only so many futures. */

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
  /** What it was counted for. */
  readonly reserve: Reserve;
  /** The futures that the count before it misses. More nodes can miss no others. */
  readonly doubtful: readonly Reserve[];
}

const priceOf = ({ machine, count }: Choice) => count * costOf(machine);

/** What one role can have, the cheapest first, with the futures that it misses. Each is worked out when it is asked for. */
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

  /** Undefined where there are no more that cost less than `below`. */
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

  /** Also opens the next count of the machine: the one that is enough in the future that this one misses most narrowly. */
  private judge({ machine, count, reserve, doubtful }: Open): void {
    const { excess } = this.search.sized(machine, reserve);
    const short = doubtful.filter((future) => excess(future) > 0).sort((a, b) => excess(a) - excess(b));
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

/** The search of one role, and the machines that it may not take. */
export type RoleSearch = readonly [search: MachineSearch, banned: readonly CatalogueMachine[]];

/**
 * Returns one choice for each role, or undefined where none keeps the odds. Unless it `tradesTidb`, TiDB is counted for its
 * own load, and the other roles share the futures that are left.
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
  // The stores do not get the futures that a step of TiDB's count happens to cover. More queries could then make them fewer.
  const kept = own.cost > tidb[0].leastCost ? room.byTidbLoad.slice(0, room.tidbPartOf(misses)) : [];
  const chosen = yield* cheapestTogether(others, misses, [...room.beyondPd, ...own.missed, ...kept]);
  return chosen?.toSpliced(roles.indexOf(tidb), 0, { machine: own.machine, count: own.count });
}

/** The search first looks only so far above the sum of each role's cheapest offer. */
const margins = [0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.28];

/**
 * One offer of each role. The futures that they miss add up, so room for one role may save room for another. Undefined
 * where every choice misses more than `misses`. The `lost` futures are missed whatever is chosen.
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
  // Without a bound, each offer of a later role is tried beside first offers that leave it no future to miss.
  const lowest = sum(firsts.map((one) => one?.cost ?? 0));
  for (const cost of [...margins.map((margin) => (1 + margin) * lowest), Number.POSITIVE_INFINITY]) {
    best = { cost };
    yield* extend([], new Set(lost));
    if (best.chosen !== undefined) break;
  }
  return best.chosen;
}
