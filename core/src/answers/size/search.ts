/**
 * Searches for the smallest fleet that has enough capacity, by varying the number of machines in each node set.
 * - A tier is a set of stores that the same placement rules may use.
 * - A node set is the machines of one component and one tier in one zone. `nodeSet.present` is their number today.
 */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { RepairWay } from '../../input/formats/plan/plan';
import { diskOf, type Fleet, processesOf } from '../../model/capacity/fleet';
import {
  beyondLimits,
  judgedUsages,
  lacksNodes,
  lacksNodesForLoad,
  type NodeShortage,
  needsNodes,
  type Shortfall,
  tooFewOf,
} from '../../model/capacity/judge';
import type { usagesBeyond } from '../../model/capacity/usage';
import { fillsUnknownDisks, withoutGuessedDisks } from '../../model/disks/account/stated-disks';
import type { Component } from '../../model/results/size-result';
import { type Demand, knowsLoad } from '../../model/sizing/demand';
import type { Outlook } from '../../model/sizing/work';
import { type Counts, type NodeSet, nodeSetsOf, resized } from './node-sets';

/** The maximum number of machines of one component. No published cluster comes near it. */
export const maxMachines = 10_000;

/** A step of `grown` adds this fraction to the smallest node sets. What turns out to be too much is removed afterwards. */
const growthStep = 0.15;

/** The result of a search. */
export interface SmallestFleet {
  readonly counts: Counts;
  readonly fleet: Fleet;
  /** False if even the maximum number of machines is not enough. `fleet` then has that many. */
  readonly isAccepted: boolean;
}

type Accepts = (counts: Counts) => boolean;

/** The known bounds for one fleet: the last month in which it is enough, and the first month in which it is not. */
interface Lifetime {
  enoughUpTo: number;
  shortFrom: number;
}

/** Returns one search for each set of components that share machines, because they compete for the same cores. */
export function searchesOf(fleet: Fleet, components: readonly Component[]): CountSearch[] {
  let sets = components.map((component) => [component]);
  for (const { processes } of fleet.groups) {
    const sharingSets = sets.filter((set) => processes.some(({ component }) => set.includes(component)));
    if (sharingSets.length > 1)
      sets = [sharingSets.flat(), ...sets.filter((set) => !sharingSets.includes(set))];
  }
  return sets.map((set) => new CountSearch(fleet, set));
}

/**
 * The search for one set of components. It caches the fleets that it builds, because the same fleets are tried for
 * several outlooks.
 */
export class CountSearch {
  readonly nodeSets: readonly NodeSet[];
  readonly today: Counts;
  private readonly baseFleet: Fleet;
  private readonly fleetCache = new Map<string, Fleet>();
  private readonly lifetimes = remembered((_: Demand) => new Map<Outlook['end'], Map<Fleet, Lifetime>>());

  constructor(
    fleet: Fleet,
    readonly components: readonly Component[],
  ) {
    this.nodeSets = components.flatMap((component) => nodeSetsOf(fleet, component));
    this.today = new Map(this.nodeSets.map((nodeSet) => [nodeSet, nodeSet.present]));
    this.baseFleet = {
      ...fleet,
      groups: fleet.groups.filter(({ processes }) =>
        processes.some(({ component }) => components.includes(component)),
      ),
    };
  }

  /**
   * Returns what a fleet with these counts lacks, the worst first: a resource is over its limit, or there are too few
   * nodes for the replicas. Includes only what more nodes of these components would fix.
   */
  lacks(counts: Counts, demand: Demand, outlook: Outlook): (Shortfall | NodeShortage)[] {
    const [fleet, ownDemand] = [this.fleetWith(counts), this.ownPartOf(demand)];
    return [
      ...beyondLimits(fleet, ownDemand, outlook).filter(needsNodes),
      ...tooFewOf(fleet, ownDemand),
    ].filter(this.isOwnComponent);
  }

  /** Returns the usages of a fleet with these counts, limited to these components. */
  usages(
    counts: Counts,
    demand: Demand,
    outlook: Outlook,
    way?: RepairWay,
    usagesIn?: typeof usagesBeyond,
  ): Shortfall[] {
    return judgedUsages(this.fleetWith(counts), this.ownPartOf(demand), outlook, usagesIn, way).filter(
      this.isOwnComponent,
    );
  }

  private readonly isOwnComponent = ({ component }: { readonly component: Component }) =>
    this.components.includes(component);

  /** Returns the demand on these components and PD, without any limit on disks of unknown size. */
  private ownPartOf(demand: Demand): Demand {
    return {
      ...demand,
      works: withoutGuessedDisks(demand).works.filter(
        (work) => this.isOwnComponent(work) || work.component === 'pd',
      ),
    };
  }

  /**
   * Returns the smallest accepted fleet. Grows the smallest node sets until `accepts` holds, and then removes as many
   * machines as possible. If a component needs no new machines, its count may fall below today's. Machines are never
   * moved.
   */
  smallest(demand: Demand, outlook: Outlook, accepts = this.acceptsIn(demand, outlook)): SmallestFleet {
    const guess = (nodeSets: readonly NodeSet[]) =>
      firstGuess(nodeSets, withoutGuessedDisks(demand), outlook);
    let counts = this.today;
    if (!accepts(counts)) {
      const raisedTo = (perNodeSet: number): Counts =>
        new Map(this.nodeSets.map((nodeSet) => [nodeSet, Math.max(nodeSet.present, perNodeSet)]));
      const maxPerNodeSet = Math.floor((maxMachines * this.components.length) / this.nodeSets.length);
      // The first guess ignores failures and uneven zones, so evaluate it and scale it by its overload. This works
      // because usage falls roughly in proportion to the number of machines.
      const firstPerNodeSet = Math.min(
        maxPerNodeSet,
        Math.max(guess(this.nodeSets), Math.min(...counts.values())),
      );
      // `scalable` is the highest use that more nodes can lower.
      const overloadFactors = this.lacks(raisedTo(firstPerNodeSet), demand, outlook).map((lack) =>
        'limit' in lack ? lack.scalable / lack.limit : 1,
      );
      const perNodeSet = fewest(
        (candidate) => accepts(raisedTo(candidate)),
        Math.ceil(firstPerNodeSet * Math.max(1, ...overloadFactors)),
        maxPerNodeSet,
      );
      counts = raisedTo(perNodeSet ?? maxPerNodeSet);
      if (perNodeSet === undefined) return { counts, fleet: this.fleetWith(counts), isAccepted: false };
      // Every node set now has at least `perNodeSet` machines, but only some node sets need that many, so trim the others. If a
      // node set's own guess is less than half of `perNodeSet`, its search starts at that guess, which saves steps.
      const trimGuess = (nodeSets: readonly NodeSet[]) =>
        guess(nodeSets) < perNodeSet / 2 ? guess(nodeSets) : maxMachines;
      counts = this.traded(this.withoutSpareNewMachines(counts, this.nodeSets, accepts, trimGuess), accepts);
      if (this.components.length > 1) counts = this.withoutLastSpares(counts, accepts);
    }
    // Try fewer machines than today for each component that has a known load and needs no new machines.
    for (const [component, componentNodeSets] of groupBy(this.nodeSets, (nodeSet) => nodeSet.component)) {
      if (!knowsLoad(demand, component) || fillsUnknownDisks(demand, component)) continue;
      if (componentNodeSets.some((nodeSet) => counts.get(nodeSet) !== nodeSet.present)) continue;
      const tiers = groupBy(componentNodeSets, ({ tier }) => tier);
      // A placement rule that spans several tiers keeps its copies apart only if every node set keeps a machine.
      const minPerNodeSet = tiers.size > 1 ? 1 : 0;
      for (const nodeSets of tiers.values())
        counts = this.trimmed(counts, nodeSets, () => minPerNodeSet, accepts, guess(nodeSets));
    }
    return { counts, fleet: this.fleetWith(counts), isAccepted: true };
  }

  /** Returns true if any of the components has too few nodes for its load in a fleet with these counts. */
  isShort(counts: Counts, components: readonly Component[], demand: Demand, outlook: Outlook): boolean {
    return lacksNodesForLoad(this.fleetWith(counts), this.ownPartOf(demand), outlook, components);
  }

  /** Returns the counts with more machines at the smallest node sets of each tier of a component. */
  grown(start: Counts, component: Component): Counts {
    const counts = new Map(start);
    const ownNodeSets = [...counts].filter(([nodeSet]) => nodeSet.component === component);
    for (const tier of groupBy(ownNodeSets, ([nodeSet]) => nodeSet.tier).values()) {
      const perNodeSet = Math.floor(Math.min(...tier.map(([, count]) => count)) * (1 + growthStep)) + 1;
      for (const [nodeSet, count] of tier)
        counts.set(nodeSet, Math.max(count, Math.min(perNodeSet, maxMachines)));
    }
    return counts;
  }

  /**
   * Returns the next smaller counts of a component that the layout allows, or undefined if it has no machine. New
   * machines go first. Zones that must stay equal each lose a machine.
   */
  fewer(counts: Counts, component: Component): Counts | undefined {
    const nodeSets = [...counts].filter(([nodeSet, count]) => nodeSet.component === component && count > 0);
    const grownNodeSets = nodeSets.filter(([nodeSet, count]) => count > nodeSet.present);
    const candidates = (grownNodeSets.length > 0 ? grownNodeSets : nodeSets).sort((a, b) => b[1] - a[1]);
    const [largest] = candidates;
    if (largest === undefined) return undefined;
    const reduced = this.keepsZonesEqual(largest[0])
      ? candidates.filter(([nodeSet, count]) => nodeSet.tier === largest[0].tier && count === largest[1])
      : [largest];
    return new Map([...counts, ...reduced.map(([nodeSet, count]) => [nodeSet, count - 1] as const)]);
  }

  /** Returns the counts with as few machines of one component as `accepts` allows, but no fewer than in `least`. */
  lowered(start: Counts, component: Component, least: Counts, accepts: Accepts, guess = maxMachines): Counts {
    const componentNodeSets = this.nodeSets.filter((nodeSet) => nodeSet.component === component);
    let counts = start;
    for (const nodeSets of groupBy(componentNodeSets, growthKey).values())
      counts = this.trimmed(counts, nodeSets, (nodeSet) => least.get(nodeSet) ?? 0, accepts, guess);
    return counts;
  }

  /**
   * Returns a function that tests whether a fleet with given counts is enough, and caches its results. The load is
   * a running peak, so a fleet that is enough in one month is enough in all earlier months. A fleet that is short stays short.
   */
  acceptsIn(demand: Demand, outlook: Outlook): Accepts {
    const { month, end } = outlook;
    const ownDemand = this.ownPartOf(demand);
    const lifetimes = cached(this.lifetimes(demand), end, () => new Map<Fleet, Lifetime>());
    return (counts) => {
      const fleet = this.fleetWith(counts);
      const lifetime = cached(lifetimes, fleet, () => ({
        enoughUpTo: Number.NEGATIVE_INFINITY,
        shortFrom: Number.POSITIVE_INFINITY,
      }));
      if (month > lifetime.enoughUpTo && month < lifetime.shortFrom)
        lifetime[lacksNodes(fleet, ownDemand, outlook, this.components) ? 'shortFrom' : 'enoughUpTo'] = month;
      return month <= lifetime.enoughUpTo;
    };
  }

  /** Returns the counts without the new machines that these node sets do not need. `guess` gives the first count to try. */
  private withoutSpareNewMachines(
    start: Counts,
    nodeSets: readonly NodeSet[],
    accepts: Accepts,
    guess = (_: readonly NodeSet[]) => maxMachines,
  ): Counts {
    let counts = start;
    const kinds = [...groupBy(nodeSets, growthKey).values()];
    // The Raft logs of all stores count among the copies, so trimming one kind of store can relieve an earlier kind.
    const relieved = kinds.filter(([{ component }]) => component === 'tikv').slice(0, -1);
    for (const equalNodeSets of [...kinds, ...relieved])
      counts = this.trimmed(counts, equalNodeSets, ({ present }) => present, accepts, guess(equalNodeSets));
    return counts;
  }

  /**
   * Takes the next smaller counts while they are enough. Trimming assumes that equal node sets are interchangeable, but on
   * shared machines the other component loads them unevenly.
   */
  private withoutLastSpares(counts: Counts, accepts: Accepts): Counts {
    for (const component of this.components) {
      const smaller = this.fewer(counts, component);
      if (smaller && [...smaller].every(([nodeSet, count]) => count >= nodeSet.present) && accepts(smaller))
        return this.withoutLastSpares(smaller, accepts);
    }
    return counts;
  }

  /**
   * Lowers the total by trading between components that share machines: a few more machines for one component may save
   * many for another.
   */
  private traded(start: Counts, accepts: Accepts): Counts {
    let counts = start;
    for (const component of this.components) {
      const componentNodeSets = this.nodeSets.filter((nodeSet) => nodeSet.component === component);
      const otherNodeSets = this.nodeSets.filter((nodeSet) => nodeSet.component !== component);
      while (otherNodeSets.some((nodeSet) => counts.get(nodeSet) !== nodeSet.present)) {
        const increased = new Map(
          [...counts].map(([nodeSet, count]) => [
            nodeSet,
            componentNodeSets.includes(nodeSet) ? Math.floor(count * 1.1) + 1 : count,
          ]),
        );
        const candidate = this.withoutSpareNewMachines(
          increased,
          [...otherNodeSets, ...componentNodeSets],
          accepts,
        );
        if (sum([...candidate.values()]) >= sum([...counts.values()]) || !accepts(candidate)) break;
        counts = candidate;
      }
    }
    return counts;
  }

  /**
   * Removes machines from the largest of these node sets while `accepts` holds. `guess` is the first count to try for a
   * node set.
   */
  private trimmed(
    counts: Counts,
    nodeSets: readonly [NodeSet, ...NodeSet[]],
    minMachinesOf: (nodeSet: NodeSet) => number,
    accepts: Accepts,
    guess: number,
  ): Counts {
    // A step stands for one set of counts, and a higher step has more machines. If the zones must stay equal, each
    // step adds a machine to every node set. Otherwise each step adds a machine to one node set, in turn.
    const stepsPerRound = this.keepsZonesEqual(nodeSets[0]) ? 1 : nodeSets.length;
    const countsAt = (step: number): Counts =>
      new Map([
        ...counts,
        ...nodeSets.map((nodeSet, index): [NodeSet, number] => {
          const perNodeSet = Math.ceil((step - (index % stepsPerRound)) / stepsPerRound);
          return [nodeSet, Math.min(counts.get(nodeSet) ?? 0, Math.max(minMachinesOf(nodeSet), perNodeSet))];
        }),
      ]);
    const maxStep = stepsPerRound * Math.max(...nodeSets.map((nodeSet) => counts.get(nodeSet) ?? 0));
    return countsAt(fewest((step) => accepts(countsAt(step)), stepsPerRound * guess, maxStep) ?? maxStep);
  }

  /**
   * Returns true if the zones must have equal counts. That is so if each zone has a copy of all data, because a
   * smaller zone would then fill up first.
   */
  private keepsZonesEqual({ component, tier, model }: NodeSet): boolean {
    const zones = this.nodeSets.filter(
      (nodeSet) => nodeSet.component === component && nodeSet.tier === tier,
    ).length;
    return (
      component === 'tikv' &&
      // `model` is the node set's typical machine.
      processesOf(model, component).some(({ rules }) =>
        rules.some((index) => zones <= (this.baseFleet.rules[index]?.count ?? 0)),
      )
    );
  }

  fleetWith(counts: Counts): Fleet {
    return cached(this.fleetCache, [...counts.values()].join(), () => resized(this.baseFleet, counts));
  }
}

/** Returns a key that is equal for node sets that grow together: they have equal disks, and get equal shares of the queries. */
export function growthKey({ component, tier, groups, servesApplication }: NodeSet): string {
  const disks = groups.map((group) =>
    sum(processesOf(group, 'tikv').map((one) => diskOf(group, one))).toPrecision(2),
  );
  return `${component} ${tier} ${servesApplication} ${component === 'tikv' ? [...new Set(disks)].sort() : ''}`;
}

/** Returns the machines that each node set would need if the totals were spread evenly and nothing failed. */
function firstGuess(nodeSets: readonly NodeSet[], { works, subject }: Demand, outlook: Outlook): number {
  const guesses = works.map(({ component, amount, typicalCapacity, limit }) => {
    const nodes = sum(
      nodeSets.map((nodeSet) =>
        nodeSet.component === component ? processesOf(nodeSet.model, component).length : 0,
      ),
    );
    return Math.ceil(amount(outlook, subject.replicas) / ((typicalCapacity ?? 0) * limit * nodes));
  });
  return Math.max(1, ...guesses.filter(Number.isFinite));
}
