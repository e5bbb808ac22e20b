/**
 * Searches for the smallest fleet that the capacity model accepts. It varies the number of machines at each site. A
 * site is the machines of one component in one zone that the same placement rules may use (a tier). A lack is a
 * resource over its limit, or too few nodes for the replicas.
 */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { diskOf, type Fleet, processesOf } from '../../model/capacity/fleet';
import {
  beyondLimits,
  type judgedUsages,
  lacksNodes,
  lacksRoom,
  needsNodes,
  type Shortfall,
  type TooFew,
  tooFewOf,
} from '../../model/capacity/judge';
import { fillsUnknownDisks, onStatedDisks } from '../../model/capacity/stated-disks';
import type { Component } from '../../model/results/size-result';
import { type Demand, knowsLoad } from '../../model/sizing/demand';
import type { Outlook } from '../../model/sizing/work';
import { type Counts, resized, type Site, sitesOf } from './sites';

/** The maximum number of machines of one component. No published cluster comes near it. */
export const machinesMost = 10_000;

export interface Smallest {
  readonly counts: Counts;
  readonly fleet: Fleet;
  /** False if even `machinesMost` machines are not enough. `fleet` then has that many. */
  readonly isAccepted: boolean;
}

type Accepts = (counts: Counts) => boolean;

/** The known bounds for one fleet: the last month in which it is enough, and the first month in which it is not. */
interface Lifetime {
  enoughUpTo: number;
  shortFrom: number;
}

/** Returns one search for each set of components that share machines, because they compete for the same cores. */
export function searchesOf(fleet: Fleet, components: readonly Component[]): Search[] {
  let sets = components.map((component) => [component]);
  for (const { processes } of fleet.groups) {
    const met = sets.filter((set) => processes.some(({ component }) => set.includes(component)));
    if (met.length > 1) sets = [met.flat(), ...sets.filter((set) => !met.includes(set))];
  }
  return sets.map((set) => new Search(fleet, set));
}

/**
 * The search for one set of components. It caches the fleets that it builds, because the searches for other months
 * and for the low and high estimates try the same fleets.
 */
export class Search {
  readonly sites: readonly Site[];
  readonly today: Counts;
  private readonly base: Fleet;
  private readonly tried = new Map<string, Fleet>();
  private readonly lifetimes = remembered((_: Demand) => new Map<Outlook['end'], Map<Fleet, Lifetime>>());

  constructor(
    fleet: Fleet,
    readonly components: readonly Component[],
  ) {
    this.sites = components.flatMap((component) => sitesOf(fleet, component));
    this.today = new Map(this.sites.map((site) => [site, site.present]));
    this.base = {
      ...fleet,
      groups: fleet.groups.filter(({ processes }) =>
        processes.some(({ component }) => components.includes(component)),
      ),
    };
  }

  /** Returns the lacks in a fleet with these counts that more nodes of these components would fix, the worst first. */
  lacks(counts: Counts, demand: Demand, outlook: Outlook): (Shortfall | TooFew)[] {
    const [fleet, own] = [this.fleetWith(counts), this.partOf(demand)];
    return [...beyondLimits(fleet, own, outlook).filter(needsNodes), ...tooFewOf(fleet, own)].filter(
      this.isOurs,
    );
  }

  /** Returns the usages that `usagesOf` computes for a fleet with these counts, limited to these components. */
  usages(counts: Counts, demand: Demand, outlook: Outlook, usagesOf: typeof judgedUsages): Shortfall[] {
    return usagesOf(this.fleetWith(counts), this.partOf(demand), outlook).filter(this.isOurs);
  }

  private readonly isOurs = ({ component }: { readonly component: Component }) =>
    this.components.includes(component);

  private partOf(demand: Demand): Demand {
    return {
      ...demand,
      works: onStatedDisks(demand).works.filter((work) => this.isOurs(work) || work.component === 'pd'),
    };
  }

  /**
   * Returns the smallest accepted fleet. It adds machines to the sites that have the fewest until `accepts` holds,
   * and then removes as many as it can. If a component needs no new machines, its count may fall below today's.
   * Machines are never moved.
   */
  smallest(demand: Demand, outlook: Outlook, accepts = this.acceptsIn(demand, outlook)): Smallest {
    const guess = (sites: readonly Site[]) => firstGuess(sites, onStatedDisks(demand), outlook);
    let counts = this.today;
    if (!accepts(counts)) {
      const at = (level: number): Counts =>
        new Map(this.sites.map((site) => [site, Math.max(site.present, level)]));
      const most = Math.floor((machinesMost * this.components.length) / this.sites.length);
      // Usage falls roughly in proportion to the number of machines. Evaluating one fleet therefore shows by what
      // factor to correct the first guess, which ignores failures and uneven zones.
      const first = Math.min(most, Math.max(guess(this.sites), Math.min(...counts.values())));
      const excess = this.lacks(at(first), demand, outlook).map((lack) =>
        'limit' in lack ? lack.scalable / lack.limit : 1,
      );
      const level = fewest((tried) => accepts(at(tried)), Math.ceil(first * Math.max(1, ...excess)), most);
      counts = at(level ?? most);
      if (level === undefined) return { counts, fleet: this.fleetWith(counts), isAccepted: false };
      // `level` is the machine count that the neediest sites require. Sites that need far fewer start from their own
      // guess, to save steps.
      const start = (sites: readonly Site[]) => (guess(sites) < level / 2 ? guess(sites) : machinesMost);
      counts = this.traded(this.trimmedOrder(counts, this.sites, accepts, start), accepts);
    }
    for (const [component, own] of groupBy(this.sites, (site) => site.component)) {
      if (!knowsLoad(demand, component) || fillsUnknownDisks(demand, component)) continue;
      if (own.some((site) => counts.get(site) !== site.present)) continue;
      const tiers = groupBy(own, ({ tier }) => tier);
      // A placement rule that spans several tiers keeps its copies apart only if every site keeps a machine.
      const least = tiers.size > 1 ? 1 : 0;
      for (const sites of tiers.values())
        counts = this.trimmed(counts, sites, () => least, accepts, guess(sites));
    }
    return { counts, fleet: this.fleetWith(counts), isAccepted: true };
  }

  /** Returns the smallest fleet that is enough for `demand`, and that fails in at most `misses` of the `futures`. */
  safest(demand: Demand, outlook: Outlook, futures: readonly Demand[], misses: number): Smallest {
    const usual = this.smallest(demand, outlook);
    const isShort = (counts: Counts, future: Demand) =>
      lacksRoom(this.fleetWith(counts), future, outlook, this.components);
    const parts = futures.map((future) => this.partOf(future));
    const doubtful = parts.filter((future) => isShort(usual.counts, future));
    if (doubtful.length <= misses) return usual;
    // More machines are never worse, so each judgement also settles larger or smaller fleets.
    const known = doubtful.map((future) => ({ future, short: [usual.counts], enough: [] as Counts[] }));
    const isMissed = (counts: Counts, { future, short, enough }: (typeof known)[number]) => {
      if (short.some((other) => covers(other, counts))) return true;
      if (enough.some((other) => covers(counts, other))) return false;
      const lacks = isShort(counts, future);
      (lacks ? short : enough).push(counts);
      return lacks;
    };
    const acceptsUsual = this.acceptsIn(demand, outlook);
    return this.smallest(demand, outlook, (counts) => {
      let missed = 0;
      if (!covers(counts, usual.counts) && (covers(usual.counts, counts) || !acceptsUsual(counts)))
        return false;
      return !known.some((one) => isMissed(counts, one) && ++missed > misses);
    });
  }

  /** Returns a cached test of counts. The load only grows, so one result also settles all earlier or all later months. */
  private acceptsIn(demand: Demand, outlook: Outlook): Accepts {
    const { month, end } = outlook;
    const own = this.partOf(demand);
    const lifetimes = cached(this.lifetimes(demand), end, () => new Map<Fleet, Lifetime>());
    return (counts) => {
      const fleet = this.fleetWith(counts);
      const known = cached(lifetimes, fleet, () => ({ enoughUpTo: -1, shortFrom: Number.POSITIVE_INFINITY }));
      if (month > known.enoughUpTo && month < known.shortFrom)
        known[lacksNodes(fleet, own, outlook, this.components) ? 'shortFrom' : 'enoughUpTo'] = month;
      return month <= known.enoughUpTo;
    };
  }

  /**
   * Returns the counts without the new machines that these sites do not need. `guess` gives the first count that each
   * search tries.
   */
  private trimmedOrder(
    start: Counts,
    sites: readonly Site[],
    accepts: Accepts,
    guess = (_: readonly Site[]) => machinesMost,
  ): Counts {
    let counts = start;
    for (const alike of groupBy(sites, hardwareKey).values())
      counts = this.trimmed(counts, alike, ({ present }) => present, accepts, guess(alike));
    return counts;
  }

  /** Trades machines between components that share machines: a few more of one component may save many of another. */
  private traded(start: Counts, accepts: Accepts): Counts {
    let counts = start;
    for (const component of this.components) {
      const own = this.sites.filter((site) => site.component === component);
      const others = this.sites.filter((site) => site.component !== component);
      while (others.some((site) => counts.get(site) !== site.present)) {
        const more = new Map(
          [...counts].map(([site, count]) => [
            site,
            own.includes(site) ? Math.floor(count * 1.1) + 1 : count,
          ]),
        );
        const tried = this.trimmedOrder(more, [...others, ...own], accepts);
        if (sum([...tried.values()]) >= sum([...counts.values()]) || !accepts(tried)) break;
        counts = tried;
      }
    }
    return counts;
  }

  /** Removes machines from the largest of these sites while `accepts` holds. `guess` is a count for one site. */
  private trimmed(
    counts: Counts,
    sites: readonly [Site, ...Site[]],
    least: (site: Site) => number,
    accepts: Accepts,
    guess: number,
  ): Counts {
    const steps = this.keepsZonesEqual(sites[0]) ? 1 : sites.length;
    const at = (step: number): Counts =>
      new Map([
        ...counts,
        ...sites.map((site, index): [Site, number] => {
          const level = Math.ceil((step - (index % steps)) / steps);
          return [site, Math.min(counts.get(site) ?? 0, Math.max(least(site), level))];
        }),
      ]);
    const most = steps * Math.max(...sites.map((site) => counts.get(site) ?? 0));
    return at(fewest((step) => accepts(at(step)), steps * guess, most) ?? most);
  }

  /** Returns true if zones must have equal counts. If each zone has a copy of all data, a smaller zone fills up first. */
  private keepsZonesEqual({ component, tier, model }: Site): boolean {
    const zones = this.sites.filter((site) => site.component === component && site.tier === tier).length;
    return (
      component === 'tikv' &&
      processesOf(model, component).some(({ rules }) =>
        rules.some((index) => zones <= (this.base.rules[index]?.count ?? 0)),
      )
    );
  }

  private fleetWith(counts: Counts): Fleet {
    return cached(this.tried, [...counts.values()].join(), () => resized(this.base, counts));
  }
}

/** Returns whether `a` has at least the machines of `b` in each site. */
function covers(a: Counts, b: Counts): boolean {
  for (const [site, count] of b) if ((a.get(site) ?? 0) < count) return false;
  return true;
}

/** Returns a key that is equal for sites with equal disks, which grow together. */
function hardwareKey({ component, tier, groups }: Site): string {
  const disks = groups.map((group) =>
    sum(processesOf(group, 'tikv').map((one) => diskOf(group, one))).toPrecision(2),
  );
  return `${component} ${tier} ${component === 'tikv' ? [...new Set(disks)].sort() : ''}`;
}

/** Returns the machines that each site would need if the totals were spread evenly and nothing failed. */
function firstGuess(sites: readonly Site[], { works, subject }: Demand, outlook: Outlook): number {
  const guesses = works.map(({ component, amount, usual, limit }) => {
    const nodes = sum(
      sites.map((site) => (site.component === component ? processesOf(site.model, component).length : 0)),
    );
    return Math.ceil(amount(outlook, subject.replicas) / ((usual ?? 0) * limit * nodes));
  });
  return Math.max(1, ...guesses.filter(Number.isFinite));
}
