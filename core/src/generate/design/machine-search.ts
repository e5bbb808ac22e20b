/** Finds the cheapest machine for one role. The numbers of machines come from the search of `size`. */

import { countersOf } from '../../answers/size/count-nodes';
import { shortfallsOf } from '../../answers/size/futures';
import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import type { Fleet } from '../../model/capacity/fleet';
import { beyondLimits, needsNodes } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { resourceNames } from '../../model/results/resource';
import { componentNames, roleOf } from '../../model/sizing/components';
import type { Demand } from '../../model/sizing/demand';
import { diskWorkOf } from '../../model/sizing/demand';
import { evenCount } from './application-zone';
import { type Arrangement, leastCount } from './arrangements';
import { costMessage, type Rejection } from './attempt';
import { inEveryZone } from './bill/close-reads';
import { type Choice, candidateOf } from './candidate';
import { costOf, covers, genericCatalogue, type Hardware, mayRun, type Role } from './catalogue';
import { countForDisks } from './companions/scratch-disks';
import { describeCandidate } from './files';
import { beyondPd } from './pd-limit';
import { graded } from './recommend/grades';
import type { Reserve } from './recommend/room';
import { nodesOn } from './sharing';
import { hasPrices, type Wish } from './wish';

const messages = {
  what: tr('{role} on {machine}'),
  small: tr('The machine is limited by {resource}'),
  many: tr('No number of these machines is enough'),
  stock: tr('It takes at least {count} machines, and {available} are available'),
  cost: tr('It takes at least {count} machines, for {cost}'),
};

interface Trial {
  readonly hardware: Hardware;
  /** The number of machines. Infinite if no number is enough. */
  readonly count: number;
  readonly reason?: Message;
  /** Default: `machine`. */
  readonly cause?: 'load';
  /** True if the count is not a lower bound for other machines. */
  readonly isAlone?: boolean;
}

interface Counted extends Omit<Trial, 'hardware'> {
  /** Returns the factor by which `count` machines exceed a limit under another reserve, or 0 if they are enough. */
  readonly excess?: (reserve: Reserve) => number;
  /** A lower bound on the total disk size of all stores, whatever the machine. */
  readonly storeBytes?: number;
}

/** A machine, with the best lower bound on its count that the trials have given. */
interface Kind {
  readonly machine: CatalogueMachine;
  readonly hardware: Hardware;
  readonly key: string;
  readonly cost: number;
  /** The number of nodes on one machine. */
  readonly nodes: number;
  bound: Omit<Trial, 'hardware'>;
}

/** The number of machines above which probing for bounds saves more trials than it costs. */
const probesFrom = 16;

/**
 * The safety factor for a bound taken from another disk, because the usable share of a disk varies slightly with its
 * size.
 */
const boundShare = 0.9;

/** The minimum disk of a Write Node. Source: TiDB documentation, tiflash-disaggregated-and-s3. */
const writeNodeDiskBytes = 200e9;

/**
 * A branch-and-bound search. It tries machines in the order of their lower bound on cost, and stops at the first
 * whose real cost equals that bound. A machine needs at least as many nodes as a machine that has more of every
 * resource.
 */
export class MachineSearch {
  private readonly machines: readonly CatalogueMachine[];
  private readonly trials = new Map<string, Trial>();
  private readonly kinds: readonly Kind[];

  /** Creates the search. `cpuShare` is the fraction of the usual CPU limit that may be used, at most 1. */
  constructor(
    private readonly wish: Wish,
    private readonly arrangement: Arrangement,
    readonly role: Role,
    private readonly cpuShare: number,
  ) {
    // Each built-in TiDB machine has room for PD too. A machine of the user's catalogue must allow PD.
    const needsConsent = this.runsPd && wish.plan.catalogue.length > 0;
    const allowed = wish.machines.filter(
      (machine) => mayRun(machine, role) && (!needsConsent || mayRun(machine, 'pd')),
    );
    this.machines = graded(wish, arrangement, role, allowed);
    const bound = { count: leastCount(arrangement, role) };
    this.kinds = this.machines.map((machine) => {
      const hardware = this.hardwareOf(machine);
      const nodes = nodesOn(wish, role, hardware);
      return { machine, hardware, key: keyOf(hardware), cost: costOf(machine), nodes, bound };
    });
  }

  /** Returns the reserve that `cheapest` counts for. */
  get reserve(): Reserve {
    return this.wish.reserve ?? middle;
  }

  /** Returns the cost of the minimum number of the cheapest machine. */
  get leastCost(): number {
    return leastCount(this.arrangement, this.role) * Math.min(...this.kinds.map(({ cost }) => cost));
  }

  private get runsPd(): boolean {
    return this.role === (this.arrangement.isPdShared ? 'tidb' : 'pd');
  }

  private get ignoresDisks(): boolean {
    return this.role === 'tidb' || this.role === 'pd';
  }

  /** Returns the cheapest choice that is not `banned` and costs less than `below`, or undefined if there is none. */
  *cheapest(
    banned: ReadonlySet<CatalogueMachine> = new Set(),
    below = Number.POSITIVE_INFINITY,
  ): Steps<Choice | undefined> {
    for (;;) {
      let best: Kind | undefined;
      for (const kind of this.kinds) {
        const { machine, cost } = kind;
        const { count } = kind.bound;
        if (banned.has(machine) || count > (machine.available ?? Number.MAX_SAFE_INTEGER)) continue;
        if (
          best === undefined ||
          (count * cost - best.bound.count * best.cost || count - best.bound.count) < 0
        )
          best = kind;
      }
      if (best === undefined || best.bound.count * best.cost >= below) return undefined;
      const { machine, key, bound } = best;
      const untried = this.trials.has(key)
        ? undefined
        : this.toTry(machine).find((one) => !this.trials.has(keyOf(one)));
      if (untried === undefined) return { machine, count: bound.count };
      const { storeBytes = 0, ...counted } = this.count(untried, this.reserve);
      this.record({ hardware: untried, ...counted });
      this.boundByDisks(storeBytes);
      yield;
    }
  }

  /**
   * Returns the number of machines that a reserve needs (infinite if none is enough), and their excess under other
   * reserves.
   */
  sized(machine: CatalogueMachine, reserve: Reserve): Required<Pick<Counted, 'count' | 'excess'>> {
    const { count, excess = () => 0 } = this.count(this.hardwareOf(machine), reserve);
    return { count, excess };
  }

  /**
   * Returns the machine and, for a role whose disks do not affect the count, all others with the same cores and
   * memory that cost no less.
   */
  coveredBy(machine: CatalogueMachine): CatalogueMachine[] {
    if (!this.ignoresDisks || machine.available !== undefined) return [machine];
    return this.machines.filter(
      (one) =>
        one.cpuCores === machine.cpuCores &&
        one.memoryBytes === machine.memoryBytes &&
        costOf(one) >= costOf(machine),
    );
  }

  /** Records that the whole cluster needs more of a machine than the role alone did, or cannot use the machine at all. */
  correct(machine: CatalogueMachine, count: number, reason: Message): void {
    const hardware = this.hardwareOf(machine);
    // A store may be refused for being too large, which says nothing about smaller stores.
    this.record({ hardware, count, reason, isAlone: this.role !== 'pd' });
  }

  /** Records that a machine with less memory than `bytes` is too small for all of its processes. */
  requireMemory(bytes: number, reason: Message): void {
    for (const { hardware } of this.kinds)
      if (hardware.memoryBytes < bytes)
        this.record({ hardware, count: Number.POSITIVE_INFINITY, reason, isAlone: true });
  }

  /** Returns why each machine except the chosen one was rejected. */
  rejections(chosen: Choice | undefined): Rejection[] {
    return this.kinds.flatMap(({ machine, bound }): Rejection[] => {
      const what = message(messages.what, { role: componentNames[this.role], machine: machine.name });
      const { count, reason = message(messages.many), cause = 'machine' } = bound;
      const { available = count } = machine;
      if (!Number.isFinite(count)) return [{ cause, what, reason }];
      if (count > available)
        return [{ cause: 'stock', what, reason: message(messages.stock, { count, available }) }];
      const cost = count * costOf(machine);
      if (chosen === undefined || cost <= chosen.count * costOf(chosen.machine)) return [];
      const args = { count, cost: costMessage(cost, hasPrices(this.wish) ? 'USD' : 'relative') };
      return [{ cause: 'cost', what, reason: message(messages.cost, args) }];
    });
  }

  private hardwareOf({ cpuCores, memoryBytes, diskBytes, diskIops, diskBytesPerSecond }: Hardware): Hardware {
    const disk = this.role === 'tiproxy' ? { diskBytes: 0 } : { diskBytes, diskIops, diskBytesPerSecond };
    return { cpuCores, memoryBytes, ...disk };
  }

  private record(trial: Trial): void {
    const key = keyOf(trial.hardware);
    const nodes = nodesOn(this.wish, this.role, trial.hardware);
    this.trials.set(key, trial);
    for (const kind of this.kinds) {
      // Several stores use more CPU than one, so a trial bounds only machines with the same number of nodes.
      const isBound =
        !trial.isAlone &&
        trial.count > kind.bound.count &&
        kind.nodes === nodes &&
        !this.trials.has(kind.key) &&
        covers(trial.hardware, kind.hardware);
      if (isBound || kind.key === key) kind.bound = trial;
    }
  }

  /** Raises the bounds by the size of the data. That rules out most small disks without describing a cluster for each. */
  private boundByDisks(storeBytes: number): void {
    const { places, replicas } = this.arrangement;
    for (const kind of storeBytes > 0 ? this.kinds : []) {
      // If each place has a copy of all data, all places have the same number of stores.
      const step = kind.nodes === 1 && places.length <= replicas ? places.length : 1;
      const count = step * Math.ceil(storeBytes / kind.hardware.diskBytes / step);
      if (count > kind.bound.count && !this.trials.has(kind.key)) kind.bound = { count };
    }
  }

  /**
   * Returns the hardware to try in order: imaginary machines that bound all machines with the same disk, cores or
   * memory, and then the machine itself.
   */
  private toTry(machine: CatalogueMachine): Hardware[] {
    if (this.machines.length <= probesFrom) return [this.hardwareOf(machine)];
    const most = (key: 'cpuCores' | 'memoryBytes' | 'diskBytes') =>
      Math.max(...this.machines.map((one) => one[key]));
    const memoryBytes = most('memoryBytes');
    return [
      { cpuCores: most('cpuCores'), memoryBytes, diskBytes: machine.diskBytes },
      { cpuCores: machine.cpuCores, memoryBytes, diskBytes: most('diskBytes') },
      { cpuCores: most('cpuCores'), memoryBytes: machine.memoryBytes, diskBytes: most('diskBytes') },
      machine,
    ].map((one) => this.hardwareOf(one));
  }

  /** Returns true if the search is for Compute Nodes. Its counts then include the Write Nodes of the arrangement. */
  private get isOnS3(): boolean {
    return this.role === 'tiflash' && Boolean(this.arrangement.tiflash?.computeNodes);
  }

  /** Describes the smallest cluster with this hardware (the seed), and returns how many machines it needs. */
  private count(hardware: Hardware, reserve: Reserve): Counted {
    const { wish, arrangement, role, cpuShare } = this;
    if (this.isOnS3 && hardware.diskBytes < writeNodeDiskBytes) return tooSmall('disk-space');
    const { cpuCores, memoryBytes } = hardware;
    const own = this.ignoresDisks ? { cpuCores, memoryBytes, diskBytes: seedDiskBytes } : hardware;
    const key = `${JSON.stringify(arrangement)} ${role} ${keyOf(own)}`;
    const seed = cached(seedsOf(wish.plan), key, () => seedCluster(wish, arrangement, role, own));
    const forDisks = this.isOnS3 ? 0 : countForDisks(wish, seed, role, hardware.diskBytes);
    if (!Number.isFinite(forDisks)) return tooSmall('disk-space');
    const counted = cached(countsOn(seed, reserve), `${cpuShare} ${wish.options.horizon}`, () =>
      this.countOn(seed, own, reserve),
    );
    return forDisks > counted.count ? { ...counted, count: forDisks } : counted;
  }

  private countOn(cluster: Description, hardware: Hardware, reserve: Reserve): Counted {
    const { wish, arrangement, role, cpuShare, runsPd } = this;
    const least = leastCount(arrangement, role);
    const works = reserve(cluster.demand).works.map((work) =>
      work.resource === 'cpu' && role !== 'pd' ? { ...work, limit: work.limit * cpuShare } : work,
    );
    const demand = { ...cluster.demand, works };
    const outlook = { month: wish.options.horizon, end: 'mid' } as const;
    const beyond = runsPd ? beyondPd(demand, outlook.month) : undefined;
    if (beyond !== undefined) return { count: Number.POSITIVE_INFINITY, reason: beyond, cause: 'load' };
    const counted = this.isOnS3 ? 'tiflash-compute' : role;
    const counter = countersOf(cluster, demand).find(({ component }) => component === counted);
    const smallest = counter?.smallest(outlook);
    if (smallest?.isAccepted === false) return { count: Number.POSITIVE_INFINITY };
    const fleet = smallest?.fleet ?? placedFleetOf(cluster);
    const own = (all: Demand): Demand => ({
      ...all,
      works: all.works.filter(
        ({ component }) => roleOf(component) === role || (component === 'pd' && runsPd),
      ),
    });
    const lack = beyondLimits(fleet, own(demand), outlook).find((one) =>
      one.component === 'pd'
        ? runsPd && ['cpu', 'memory'].includes(one.resource)
        : one.component === 'tiflash-write' || (one.component === counted && !needsNodes(one)),
    );
    if (lack !== undefined) return tooSmall(lack.resource);
    const zones = new Set(arrangement.places.map(({ zone }) => zone)).size;
    const machines =
      evenCount(wish, zones, role, smallest) ??
      Math.ceil((counter?.count(outlook) ?? 0) / nodesOn(wish, role, hardware));
    const excess = (other: Reserve) =>
      cached(excessesOf(fleet, `${outlook.month}`), other, () => {
        const [worst] = shortfallsOf(fleet, other(own(cluster.demand)), outlook.month);
        return worst === undefined ? 0 : worst.use / worst.limit;
      });
    const disks = role === 'tikv' ? diskWorkOf(demand, role) : undefined;
    const writeNodes = this.isOnS3 ? (arrangement.tiflash?.stores ?? 0) : 0;
    return {
      count: inEveryZone(wish, zones, role, Math.max(least, machines + writeNodes)),
      excess,
      ...(disks && { storeBytes: (boundShare * disks.amount(outlook, least)) / disks.limit }),
    };
  }
}

const middle: Reserve = (demand) => demand;

/**
 * An arbitrary disk size for roles whose disks do not affect the count. Machines that differ only in disks then share
 * a seed.
 */
const seedDiskBytes = 1e12;

/** A cache of counts for each seed and reserve, keyed by CPU share and horizon. */
const countsOn = rememberedPair((_seed: Description, _reserve: Reserve) => new Map<string, Counted>());

/** A cache of excesses for each fleet. The key needs no role, because a fleet belongs to one seed and so to one role. */
const excessesOf = remembered((_: Fleet) => new Map<Reserve, number>());

function tooSmall(resource: keyof typeof resourceNames): Omit<Trial, 'hardware'> {
  const reason = message(messages.small, { resource: message(resourceNames[resource]) });
  return { count: Number.POSITIVE_INFINITY, reason };
}

/** A cache of seeds. The searches for lower latency, more reserve and the safer design try the same hardware again. */
const seedsOf = remembered((_: Wish['plan']) => new Map<string, Description>());

/**
 * Describes a cluster with the minimum number of nodes: `role` on this hardware, and the other roles on generic
 * machines.
 */
function seedCluster(wish: Wish, arrangement: Arrangement, role: Role, hardware: Hardware) {
  const choice = (own: Role): Choice => ({
    machine: {
      ...(own === role ? hardware : (genericCatalogue().find((one) => one.for?.includes(own)) ?? hardware)),
      name: own,
    },
    count: leastCount(arrangement, own),
  });
  const candidate = candidateOf(arrangement, choice);
  if (candidate === undefined) throw new Error('each role has a choice');
  return describeCandidate(wish, candidate);
}

function keyOf({ cpuCores, memoryBytes, diskBytes, diskIops, diskBytesPerSecond }: Hardware): string {
  return `${cpuCores} ${memoryBytes} ${diskBytes} ${diskIops} ${diskBytesPerSecond}`;
}

/**
 * Returns the arrangement with as many Write Nodes as the writes need on the machine with the fewest cores. The
 * search does not vary this number, so it is counted for the high estimate, which covers most futures.
 */
export function withWriteNodes(wish: Wish, arrangement: Arrangement): Arrangement {
  const { tiflash } = arrangement;
  if (!tiflash?.computeNodes) return arrangement;
  const usable = wish.machines.filter((one) => mayRun(one, 'tiflash') && one.diskBytes >= writeNodeDiskBytes);
  const [machine] = graded(wish, arrangement, 'tiflash', usable).toSorted((a, b) => a.cpuCores - b.cpuCores);
  if (machine === undefined) return arrangement;
  const seed = seedCluster(wish, arrangement, 'tiflash', machine);
  const counter = countersOf(seed, seed.demand).find(({ component }) => component === 'tiflash-write');
  const stores = counter?.count({ month: wish.options.horizon, end: 'high' }) ?? 0;
  return { ...arrangement, tiflash: { ...tiflash, stores: Math.max(stores, tiflash.stores) } };
}
