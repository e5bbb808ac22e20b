/**
 * Searches for the node counts with which all components together are enough in a given share of the futures. A fleet
 * *misses* a future if any of its components has too few nodes there.
 */

import { cached } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { nodeCount } from '../../model/capacity/fleet';
import { exceedsAnyLimit } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import type { Demand } from '../../model/sizing/demand';
import type { NodeCounter } from './count-nodes';
import { allowedMisses, futureCount, futuresFor } from './futures';
import { type Counts, withPresentMachines } from './node-sets';
import { type CountSearch, maxMachines } from './search';

/** The machines in each node set, for each search. Components on the same machines belong to one search. */
export type FleetCounts = ReadonlyMap<CountSearch, Counts>;

/** A component that still misses too many futures after this many steps is limited by something that nodes do not lift. */
const maxSteps = 24;

/** The counts that are known to be too few, and to be enough, for one search in one future. */
interface Verdicts {
  readonly short: Counts[];
  readonly enough: Counts[];
}

export class LikelyCounts {
  private readonly searches: readonly CountSearch[];
  private readonly futures: readonly Demand[];
  private readonly verdicts = new Map<CountSearch, Verdicts[]>();

  /** `counters` are those of the components whose count follows from a load. */
  constructor(
    private readonly described: Description,
    private readonly counters: readonly NodeCounter[],
    private readonly horizon: number,
  ) {
    this.futures = futuresFor(described.demand);
    this.searches = [...new Set(counters.map(({ search }) => search))];
  }

  /**
   * Returns the fewest machines, at least those of `least`, that are enough in the fraction `share` of the futures. It
   * adds machines to the component that misses most futures. Returns `least` if no number of machines reaches the share.
   */
  fewestFor(share: number, least: FleetCounts): FleetCounts {
    // The machines that exist are used before any is bought.
    const owned = new Map([...least].map(([search, counts]) => [search, withPresentMachines(counts)]));
    let fleet: FleetCounts = owned;
    for (let step = 0; !this.holds(fleet, share); step++) {
      const [worst] = this.searches
        .map((search) => ({ search, misses: this.missedBy(search, fleet).length }))
        .sort((a, b) => b.misses - a.misses);
      if (worst === undefined || step >= maxSteps * this.searches.length) return least;
      // Components on the same machines miss the same futures, and any of them may be the cause.
      for (const counter of this.counters) if (counter.search === worst.search) fleet = grown(fleet, counter);
    }
    // The component that grew most gains least from its last machines, so it gives them back first.
    const addedTo = (counter: NodeCounter) => countIn(fleet, counter) - countIn(owned, counter);
    for (const counter of [...this.counters].sort((a, b) => addedTo(b) - addedTo(a)))
      fleet = this.lowered(fleet, counter, owned, share, maxMachines);
    fleet = this.traded(fleet, owned, share);
    // A component that needs no new machine may do with fewer than it has.
    for (const counter of this.counters)
      if (countIn(fleet, counter) === countIn(new Map(), counter))
        fleet = this.lowered(fleet, counter, least, share, 0);
    return fleet;
  }

  /** Returns true if a fleet is enough in at least the fraction `share` of the futures. Stops as soon as that is known. */
  private holds(fleet: FleetCounts, share: number): boolean {
    let missesLeft = allowedMisses(share);
    let holdsNeeded = futureCount - missesLeft;
    // No count helps in a future that overloads PD. If those futures alone are too many, the others decide the counts.
    const beyondPd = this.beyondPd().size <= missesLeft ? this.beyondPd() : undefined;
    const tests = this.searches.map((search) => this.missTest(search, fleet));
    for (const [index, future] of this.futures.entries()) {
      if (beyondPd?.has(future) || tests.some((isMissed) => isMissed(future, index))) missesLeft--;
      else holdsNeeded--;
      if (missesLeft < 0 || holdsNeeded === 0) break;
    }
    return missesLeft >= 0;
  }

  /** Returns the futures in which the components of a search have too few nodes at the horizon. */
  private missedBy(search: CountSearch, fleet: FleetCounts): Demand[] {
    return this.futures.filter(this.missTest(search, fleet));
  }

  /** Returns the futures in which PD's leader is overloaded, whatever the other counts are. */
  private readonly beyondPd = once(() => {
    const { groups, rules, tolerance } = placedFleetOf(this.described);
    const fleet = { groups, rules, tolerance: { ...tolerance, unit: 'nothing' } } as const;
    const isOverloaded = (future: Demand) =>
      exceedsAnyLimit(
        fleet,
        { ...future, works: future.works.filter(({ component }) => component === 'pd') },
        { month: this.horizon, end: 'mid' },
        () => true,
      );
    return new Set(this.futures.filter(isOverloaded));
  });

  /**
   * Lowers the total by a trade. All components share the futures that may be missed, so a few more machines of one can
   * save many of another.
   */
  private traded(start: FleetCounts, least: FleetCounts, share: number): FleetCounts {
    const totalOf = (fleet: FleetCounts) => sum(this.counters.map((counter) => countIn(fleet, counter)));
    let best = start;
    for (const saver of this.counters)
      for (const helper of this.counters) {
        const maxSaving = countIn(best, saver) - countIn(least, saver);
        if (
          helper.search === saver.search ||
          maxSaving < 2 ||
          this.missedBy(helper.search, best).length === 0
        )
          continue;
        const maxTotal = totalOf(best) + maxSaving;
        for (
          let more = grown(best, helper);
          totalOf(more) < maxTotal && countIn(more, helper) < maxMachines;
          more = grown(more, helper)
        ) {
          const trial = [saver, helper].reduce(
            (fleet, counter) => this.lowered(fleet, counter, least, share, maxMachines),
            more,
          );
          if (totalOf(trial) < totalOf(best)) best = trial;
        }
      }
    return best;
  }

  private lowered(
    fleet: FleetCounts,
    { search, component }: NodeCounter,
    least: FleetCounts,
    share: number,
    guess: number,
  ): FleetCounts {
    const start = countsOf(fleet, search);
    const isEnoughInMiddle = search.acceptsIn(this.described.demand, { month: this.horizon, end: 'mid' });
    const accepts = (counts: Counts) =>
      covers(counts, start) ||
      (isEnoughInMiddle(counts) && this.holds(new Map(fleet).set(search, counts), share));
    return new Map(fleet).set(
      search,
      search.lowered(start, component, countsOf(least, search), accepts, guess),
    );
  }

  /**
   * Returns a function that says whether the components of a search miss a future. More machines seldom do harm, so
   * each result also decides most smaller or larger counts.
   */
  private missTest(search: CountSearch, fleet: FleetCounts) {
    const components = this.counters.flatMap((counter) =>
      counter.search === search ? counter.component : [],
    );
    const counts = countsOf(fleet, search);
    const byFuture = cached(this.verdicts, search, (): Verdicts[] => []);
    return (future: Demand, index: number): boolean => {
      byFuture[index] ??= { short: [], enough: [] };
      const { short, enough } = byFuture[index];
      if (enough.some((other) => this.isNoWorse(counts, other))) return false;
      if (short.some((other) => this.isNoWorse(other, counts))) return true;
      const isShort = search.isShort(counts, components, future, { month: this.horizon, end: 'mid' });
      (isShort ? short : enough).push(counts);
      return isShort;
    };
  }

  /**
   * Returns true if `larger` is enough wherever `smaller` is. With only one store for each copy, nothing can be repaired.
   * More stores then need room for a repair, and can be short where fewer were not.
   */
  private isNoWorse(larger: Counts, smaller: Counts): boolean {
    if (!covers(larger, smaller)) return false;
    const stores = tikvMachinesIn(smaller);
    return stores > this.described.demand.subject.replicas || stores === tikvMachinesIn(larger);
  }
}

/** Returns the counts of one search in a fleet, by default today's. */
function countsOf(fleet: FleetCounts, search: CountSearch): Counts {
  return fleet.get(search) ?? search.today;
}

/** Returns the number of a component's nodes in a fleet. */
export function countIn(fleet: FleetCounts, { search, component }: NodeCounter): number {
  return nodeCount(search.fleetWith(countsOf(fleet, search)).groups, component);
}

/** Returns the fleet with more machines at the smallest node sets of each tier of a component. */
function grown(fleet: FleetCounts, { search, component }: NodeCounter): FleetCounts {
  return new Map(fleet).set(search, search.grown(countsOf(fleet, search), component));
}

/** Returns whether `a` has at least the machines of `b` in each node set. */
function covers(a: Counts, b: Counts): boolean {
  for (const [nodeSet, count] of b) if ((a.get(nodeSet) ?? 0) < count) return false;
  return true;
}

const tikvMachinesIn = remembered((counts: Counts) =>
  sum([...counts].map(([{ component }, count]) => (component === 'tikv' ? count : 0))),
);
