/**
 * Chooses the cheapest machines that have enough capacity in all but a given number of futures.
 * - A `MachineChoice` is a machine and a count for one role. It *misses* a future if it lacks capacity in that future.
 * - An `Offer` is a choice with the futures that it misses.
 * - A future is represented as a `Reserve`, a function that changes the demand. `FutureLoads` holds all futures.
 */

import { sum } from '../../../base/collections/sum';
import { mapInSteps, type Steps } from '../../../base/steps';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import type { MachineChoice } from '../candidate';
import { costOf } from '../catalogue';
import type { MachineSearch } from '../machine-search';
import type { FutureLoads, Odds, Reserve } from './future-loads';

interface Offer extends MachineChoice {
  readonly cost: number;
  readonly missed: ReadonlySet<Reserve>;
}

/** A choice whose missed futures have yet to be computed. */
interface PendingChoice extends MachineChoice {
  /** The demand that the count was computed for. */
  readonly reserve: Reserve;
  /** The futures that remain to be checked. All others are known to be covered. */
  readonly futuresToCheck: readonly Reserve[];
}

const priceOf = ({ machine, count }: MachineChoice) => count * costOf(machine);

/** The offers for one role, cheapest first. Each offer is computed on demand. */
class Offers {
  private readonly offers: Offer[] = [];
  private readonly pending: PendingChoice[] = [];
  /** The machines that are banned or already tried. */
  private readonly excludedMachines: Set<CatalogueMachine>;

  constructor(
    private readonly search: MachineSearch,
    banned: readonly CatalogueMachine[],
    private readonly futureLoads: FutureLoads,
    private readonly maxMisses: number,
  ) {
    this.excludedMachines = new Set(banned);
  }

  /** Returns the offer at `index`, or undefined if no such offer costs less than `costLimit`. */
  *at(index: number, costLimit = Number.POSITIVE_INFINITY): Steps<Offer | undefined> {
    // Each round evaluates the cheapest remaining choice: an untried machine, or else a higher count of a tried
    // machine. No further offer is needed after one that misses nothing.
    while (this.offers.length <= index && this.offers.at(-1)?.missed.size !== 0) {
      const [cheapestPending] = this.pending.sort((a, b) => priceOf(a) - priceOf(b) || a.count - b.count);
      const bound = Math.min(costLimit, cheapestPending === undefined ? costLimit : priceOf(cheapestPending));
      const newMachineChoice = yield* this.search.cheapest(this.excludedMachines, bound);
      if (newMachineChoice !== undefined) {
        for (const machine of this.search.equivalentsOf(newMachineChoice.machine))
          this.excludedMachines.add(machine);
        this.evaluate({
          ...newMachineChoice,
          reserve: this.search.reserve,
          futuresToCheck: this.futureLoads.futures,
        });
      } else if (cheapestPending !== undefined && priceOf(cheapestPending) < costLimit) {
        this.pending.shift();
        this.evaluate(cheapestPending);
      } else break;
      yield;
    }
    const offer = this.offers[index];
    return offer !== undefined && offer.cost < costLimit ? offer : undefined;
  }

  /**
   * Finds the futures that a choice misses. Keeps the choice as an offer, unless it misses too many or a cheaper offer
   * is as good. Then queues the same machine with a higher count, to cover one more future.
   */
  private evaluate({ machine, count, reserve, futuresToCheck }: PendingChoice): void {
    // `excess` returns how far a future overloads these machines, or 0 if they are enough.
    const { excess } = this.search.countFor(machine, reserve);
    const missedByExcess = futuresToCheck
      .filter((future) => excess(future) > 0)
      .sort((a, b) => excess(a) - excess(b));
    const missed = new Set(missedByExcess);
    const isBeaten = this.offers.some((offer) => [...offer.missed].every((future) => missed.has(future)));
    if (missed.size <= this.maxMisses && !isBeaten)
      this.offers.push({ machine, count, cost: priceOf({ machine, count }), missed });
    // Raise the count to cover the future that is missed most narrowly. If too many futures are missed, raise it
    // further, so that only the allowed number stay missed.
    for (const next of missedByExcess.slice(Math.max(0, missedByExcess.length - this.maxMisses - 1))) {
      const higherCount = Math.max(count, this.search.countFor(machine, next).count);
      // No count of this machine covers this future, so try the next future.
      if (!Number.isFinite(higherCount)) continue;
      if (higherCount <= (machine.available ?? higherCount))
        this.pending.push({
          machine,
          count: higherCount,
          reserve: next,
          futuresToCheck: missedByExcess.filter((future) => future !== next),
        });
      return;
    }
  }
}

/** The search of one role, and the machines that the role must not use. */
export type RoleSearch = readonly [search: MachineSearch, banned: readonly CatalogueMachine[]];

/**
 * Returns one choice for each role, or undefined if every combination misses more than `maxMisses` futures. By default,
 * TiDB is chosen first and may use a share of the allowed misses. The other roles get the rest. With `tradesTidb`, all
 * roles are chosen together, so that more TiDB servers may allow fewer stores.
 */
export function* lastingChoices(
  roles: readonly RoleSearch[],
  { futureLoads, misses }: Odds,
  tradesTidb = false,
): Steps<MachineChoice[] | undefined> {
  const offersOf = ([search, banned]: RoleSearch, maxMisses = misses) =>
    new Offers(search, banned, futureLoads, maxMisses);
  const tidb = tradesTidb ? undefined : roles.find(([{ role }]) => role === 'tidb');
  const others = roles.filter((role) => role !== tidb).map((role) => offersOf(role));
  // `beyondPd` has the futures in which PD issues too few timestamps. Every design misses them.
  if (tidb === undefined) return yield* cheapestTogether(others, misses, futureLoads.beyondPd);
  const tidbOffer = yield* offersOf(tidb, futureLoads.tidbMisses).at(0);
  if (tidbOffer === undefined) return undefined;
  // More queries must not lead to fewer stores. But they can add a TiDB server, which covers more futures and so leaves
  // more of the allowed misses to the stores. To prevent that, once TiDB costs more than its minimum, its whole share
  // of the misses counts as used: the futures with the heaviest TiDB load count as missed, even if they are covered.
  const tidbReservedMisses =
    tidbOffer.cost > tidb[0].leastCost ? futureLoads.byTidbLoad.slice(0, futureLoads.tidbPartOf(misses)) : [];
  const chosen = yield* cheapestTogether(others, misses, [
    ...futureLoads.beyondPd,
    ...tidbOffer.missed,
    ...tidbReservedMisses,
  ]);
  return chosen?.toSpliced(roles.indexOf(tidb), 0, { machine: tidbOffer.machine, count: tidbOffer.count });
}

/** The cost bounds that the search tries in turn, as fractions above the sum of each role's cheapest offer. */
const margins = [0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.28];

/**
 * Returns the cheapest combination of one offer for each role, or undefined if every combination misses more than
 * `maxMisses` futures. A combination misses every future that one of its offers misses, so spare capacity in one role
 * may save capacity in another. The futures in `alreadyMissed` count for every combination.
 */
function* cheapestTogether(
  roles: readonly Offers[],
  maxMisses: number,
  alreadyMissed: readonly Reserve[],
): Steps<MachineChoice[] | undefined> {
  if (new Set(alreadyMissed).size > maxMisses) return undefined;
  const cheapestOffers = yield* mapInSteps(roles, (offers) => offers.at(0));
  if (cheapestOffers.includes(undefined)) return undefined;
  let best: { readonly chosen?: MachineChoice[]; readonly cost: number } = { cost: Number.POSITIVE_INFINITY };
  // Tries each offer of the next role after the offers in `chosen`, and records the cheapest complete combination in
  // `best`.
  function* extend(chosen: Offer[], missed: ReadonlySet<Reserve>): Steps<void> {
    const cost = sum(chosen.map((offer) => offer.cost));
    const offers = roles[chosen.length];
    if (offers === undefined) {
      best = { chosen: chosen.map(({ machine, count }) => ({ machine, count })), cost };
      return;
    }
    const minCostOfOtherRoles =
      cost + sum(cheapestOffers.slice(chosen.length + 1).map((offer) => offer?.cost ?? 0));
    for (let index = 0; ; index++) {
      const offer = yield* offers.at(index, best.cost - minCostOfOtherRoles - 1e-6);
      if (offer === undefined) return;
      const missedTogether = new Set([...missed, ...offer.missed]);
      if (missedTogether.size <= maxMisses) yield* extend([...chosen, offer], missedTogether);
      // This offer misses nothing new, so a more expensive one cannot be better.
      if (missedTogether.size === missed.size) return;
    }
  }
  // The cost bound is raised gradually. Without a bound, the cheapest offers of the first roles would use up all
  // misses, and every offer of a later role would be tried in vain.
  const lowestCost = sum(cheapestOffers.map((offer) => offer?.cost ?? 0));
  for (const cost of [...margins.map((margin) => (1 + margin) * lowestCost), Number.POSITIVE_INFINITY]) {
    best = { cost };
    yield* extend([], new Set(alreadyMissed));
    if (best.chosen !== undefined) break;
  }
  return best.chosen;
}
