/**
 * Searches for the node counts with which all components together are enough in a given share of the futures. A fleet
 * *misses* a future if any of its components has too few nodes there.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { nodeCount } from '../../model/capacity/fleet';
import { exceedsAnyLimit, repairFillsDisk } from '../../model/capacity/judge';
import { withoutGuessedDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import type { Demand } from '../../model/sizing/demand';
import { needsSampleOf, repairMarginOf } from '../judge/losses';
import type { Counter } from './count-nodes';
import { allowedMisses, futureCount, futuresFor } from './futures';
import { maxMachines, type Search } from './search';
import type { Counts } from './sites';

/** The machines at each site, for each search. Components on the same machines belong to one search. */
export type FleetCounts = ReadonlyMap<Search, Counts>;

/** Each step of growth adds this fraction to the smallest sites. What turns out to be too much is removed afterwards. */
const growthStep = 0.15;

/** A component that still misses too many futures after this many steps is limited by something that nodes do not lift. */
const maxSteps = 24;

/** The counts that are known to be too few, and to be enough, for one search in one future. */
interface Verdicts {
  readonly short: Counts[];
  readonly enough: Counts[];
}

export class LikelyCounts {
  /** The fewest machines that are enough by the middle estimates. */
  readonly middle: FleetCounts;
  private readonly futures: readonly Demand[];
  private readonly verdicts = new Map<Search, Verdicts[]>();

  /** `counters` are those of the components whose count follows from a load. */
  constructor(
    private readonly cluster: Description,
    private readonly counters: readonly Counter[],
    private readonly horizon: number,
  ) {
    this.futures = futuresFor(cluster.demand);
    this.middle = new Map(
      counters.map(({ search, smallest }) => [search, smallest({ month: horizon, end: 'mid' }).counts]),
    );
  }

  /**
   * Returns the fewest machines, at least those of `least`, that are enough in the fraction `share` of the futures. It
   * adds machines to the component that misses most futures. Returns `least` if no number of machines reaches the share.
   */
  fewestFor(share: number, least: FleetCounts): FleetCounts {
    // The machines that exist are used before any is bought.
    const owned = withPresentMachines(least);
    let fleet = owned;
    for (let step = 0; !this.holds(fleet, share); step++) {
      const [worst] = [...this.middle.keys()]
        .map((search) => ({ search, misses: this.missedBy(search, fleet).length }))
        .sort((a, b) => b.misses - a.misses);
      if (worst === undefined || step >= maxSteps * this.middle.size) return least;
      // Components on the same machines miss the same futures, and any of them may be the cause.
      for (const counter of this.counters) if (counter.search === worst.search) fleet = grown(fleet, counter);
    }
    // The component that grew most gains least from its last machines, so it gives them back first.
    const addedTo = (counter: Counter) => countIn(fleet, counter) - countIn(owned, counter);
    for (const counter of [...this.counters].sort((a, b) => addedTo(b) - addedTo(a)))
      fleet = this.lowered(fleet, counter, owned, share, maxMachines);
    fleet = this.traded(fleet, owned, share);
    // A component that needs no new machine may do with fewer than it has.
    for (const counter of this.counters)
      if (countIn(fleet, counter) === countIn(new Map(), counter))
        fleet = this.lowered(fleet, counter, least, share, 0);
    return fleet;
  }

  /**
   * Drops the new TiDB servers that a fleet can spare. On shared machines, the sites differ and new stores relieve TiDB
   * too, so it may need fewer than by the middle estimates.
   */
  withoutSpareServers(start: FleetCounts, share: number): FleetCounts {
    let fleet = start;
    for (const search of [...start.keys()].filter(({ components }) => components.length > 1)) {
      const isEnoughInMiddle = search.acceptsIn(this.cluster.demand, { month: this.horizon, end: 'mid' });
      for (const site of search.sites.filter(({ component }) => component === 'tidb'))
        for (let count = (countsOf(fleet, search).get(site) ?? 0) - 1; count >= site.present; count--) {
          const counts = new Map(countsOf(fleet, search)).set(site, count);
          const smaller = new Map(fleet).set(search, counts);
          if (!isEnoughInMiddle(counts) || !this.holds(smaller, share)) break;
          fleet = smaller;
        }
    }
    return fleet;
  }

  /**
   * Returns the fleet with as many more stores as a sample of Regions demands. The search uses the formulas, which can
   * overlook a disk that a repair fills. Returns `start` if more stores do not help.
   */
  confirmed(start: FleetCounts): FleetCounts {
    const counter = this.counters.find(({ component }) => component === 'tikv');
    if (counter === undefined || !this.fillsDiskInSample(start)) return start;
    const { search } = counter;
    const owned = new Map(start).set(search, countsOf(withPresentMachines(start), search));
    const isEnoughInMiddle = search.acceptsIn(this.cluster.demand, { month: this.horizon, end: 'mid' });
    const accepts = (counts: Counts) =>
      isEnoughInMiddle(counts) && !this.fillsDiskInSample(new Map([[search, counts]]));
    let fleet: FleetCounts = owned;
    for (let step = 0; !accepts(countsOf(fleet, search)); step++) {
      if (step >= maxSteps) return start;
      fleet = grown(fleet, counter);
    }
    return owned.set(
      search,
      search.lowered(countsOf(fleet, search), 'tikv', countsOf(owned, search), accepts, maxMachines),
    );
  }

  /** Returns true if the formulas are not exact for this cluster, and a sample shows that a repair fills a disk. */
  fillsDiskInSample(fleet: FleetCounts, month = this.horizon): boolean {
    const search = this.counters.find(({ component }) => component === 'tikv')?.search;
    if (search === undefined || !needsSampleOf(this.cluster)) return false;
    const demand = withoutGuessedDisks(this.cluster.demand);
    return repairFillsDisk(
      search.fleetWith(countsOf(fleet, search)),
      demand,
      { month, end: 'mid' },
      repairMarginOf(this.cluster),
    );
  }

  /** Returns true if a fleet is enough in at least the fraction `share` of the futures. Stops as soon as that is known. */
  holds(fleet: FleetCounts, share: number, month = this.horizon): boolean {
    let missesLeft = allowedMisses(share);
    let holdsNeeded = futureCount - missesLeft;
    // No count helps in a future that overloads PD. If those futures alone are too many, the others decide the counts.
    const beyondPd = this.beyondPd().size <= missesLeft ? this.beyondPd() : undefined;
    const tests = [...this.middle.keys()].map((search) => this.missTest(search, fleet, month));
    for (const [index, future] of this.futures.entries()) {
      if (beyondPd?.has(future) || tests.some((isMissed) => isMissed(future, index))) missesLeft--;
      else holdsNeeded--;
      if (missesLeft < 0 || holdsNeeded === 0) break;
    }
    return missesLeft >= 0;
  }

  /** Returns the futures in which the components of a search have too few nodes at the horizon. */
  missedBy(search: Search, fleet: FleetCounts): Demand[] {
    return this.futures.filter(this.missTest(search, fleet, this.horizon));
  }

  /** Returns the futures in which PD's leader is overloaded, whatever the other counts are. */
  readonly beyondPd = once(() => {
    const { groups, rules, tolerance } = placedFleetOf(this.cluster);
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
    { search, component }: Counter,
    least: FleetCounts,
    share: number,
    guess: number,
  ): FleetCounts {
    const start = countsOf(fleet, search);
    const isEnoughInMiddle = search.acceptsIn(this.cluster.demand, { month: this.horizon, end: 'mid' });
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
   * each result also decides most smaller or larger counts. The load only grows, so a future that is not missed at the
   * horizon is not missed earlier.
   */
  private missTest(search: Search, fleet: FleetCounts, month: number) {
    const components = this.counters.flatMap((counter) =>
      counter.search === search ? counter.component : [],
    );
    const counts = countsOf(fleet, search);
    const byFuture = cached(this.verdicts, search, (): Verdicts[] => []);
    const isShortIn = (future: Demand, when: number) =>
      search.isShort(counts, components, future, { month: when, end: 'mid' });
    return (future: Demand, index: number): boolean => {
      byFuture[index] ??= { short: [], enough: [] };
      const { short, enough } = byFuture[index];
      if (enough.some((other) => this.isNoWorse(counts, other))) return false;
      if (!short.some((other) => this.isNoWorse(other, counts))) {
        const isShort = isShortIn(future, this.horizon);
        (isShort ? short : enough).push(counts);
        if (!isShort) return false;
      }
      return month === this.horizon || isShortIn(future, month);
    };
  }

  /**
   * Returns true if `larger` is enough wherever `smaller` is. With only one store for each copy, nothing can be repaired.
   * More stores then need room for a repair, and can be short where fewer were not.
   */
  private isNoWorse(larger: Counts, smaller: Counts): boolean {
    if (!covers(larger, smaller)) return false;
    const stores = tikvMachinesIn(smaller);
    return stores > this.cluster.demand.subject.replicas || stores === tikvMachinesIn(larger);
  }
}

/** Returns the counts of one search in a fleet, by default today's. */
export function countsOf(fleet: FleetCounts, search: Search): Counts {
  return fleet.get(search) ?? search.today;
}

/** Returns the number of a component's nodes in a fleet. */
export function countIn(fleet: FleetCounts, { search, component }: Counter): number {
  return nodeCount(search.fleetWith(countsOf(fleet, search)).groups, component);
}

/** Returns the fleet with at least today's machines at each site. */
export function withPresentMachines(fleet: FleetCounts): FleetCounts {
  const raise = (counts: Counts) =>
    new Map([...counts].map(([site, count]) => [site, Math.max(site.present, count)]));
  return new Map([...fleet].map(([search, counts]) => [search, raise(counts)]));
}

/** Returns the fleet with more machines at the smallest sites of each tier of a component. */
function grown(fleet: FleetCounts, { search, component }: Counter): FleetCounts {
  const counts = new Map(countsOf(fleet, search));
  const ownSites = [...counts].filter(([site]) => site.component === component);
  for (const tier of groupBy(ownSites, ([site]) => site.tier).values()) {
    const perSite = Math.floor(Math.min(...tier.map(([, count]) => count)) * (1 + growthStep)) + 1;
    for (const [site, count] of tier) counts.set(site, Math.max(count, Math.min(perSite, maxMachines)));
  }
  return new Map(fleet).set(search, counts);
}

/** Returns whether `a` has at least the machines of `b` in each site. */
function covers(a: Counts, b: Counts): boolean {
  for (const [site, count] of b) if ((a.get(site) ?? 0) < count) return false;
  return true;
}

const tikvMachinesIn = remembered((counts: Counts) =>
  sum([...counts].map(([{ component }, count]) => (component === 'tikv' ? count : 0))),
);
