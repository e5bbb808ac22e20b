/**
 * Finds the cheapest machine type for one role of a design. This file uses three terms:
 * - An arrangement is a design's choice of failure domains and replicas.
 * - A seed is the smallest cluster with given hardware. To count the needed machines, the `size` command's search grows
 *   the seed until it is enough.
 * - A reserve is a function that raises the demand to leave spare capacity.
 */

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
import { withGuessedSessions } from '../../model/sizing/memory/guessed-work';
import { evenlySpreadCount } from './application-zone';
import { type Arrangement, minMachineCount } from './arrangements';
import { costMessage, type Rejection } from './attempt';
import { roundedUpForCloseReads } from './bill/close-reads';
import type { MachineChoice } from './candidate';
import { type CatalogueHardware, costOf, type DesignRole, hasAtLeastResourcesOf, mayRun } from './catalogue';
import { countForDisks } from './companions/scratch-disks';
import { pdTimestampProblem } from './pd-limit';
import type { Reserve } from './recommend/future-loads';
import { machinesOfWantedGrade } from './recommend/grades';
import { tooRareType, tooSmallType } from './remarks/refusal';
import { seedCluster, writeNodeDiskBytes } from './seed-cluster';
import { nodesPerMachineOf } from './sharing';
import { hasPrices, type Wish } from './wish';

const messages = {
  what: tr('{role} on {machine}'),
  small: tr('Such a machine runs short of {resource}'),
  many: tr('No number of these machines is enough'),
  stock: tr('It takes at least {count} machines, and {available} are available'),
  cost: tr('It takes at least {count} machines, for {cost}'),
};

/** The result of counting how many machines with the given hardware are needed. */
interface Trial {
  readonly hardware: CatalogueHardware;
  /** The number of machines. Infinite if no number is enough. */
  readonly count: number;
  readonly reason?: Message;
  /** Why no number is enough. `load` means that PD cannot carry the load. By default, the machine is the cause. */
  readonly cause?: 'load';
  /** True if the count holds only for this hardware, and is no lower bound for smaller machines. */
  readonly isOnlyForThisHardware?: boolean;
}

interface Counted extends Omit<Trial, 'hardware'> {
  /** Returns the factor by which `count` machines exceed a limit under another reserve, or 0 if they are enough. */
  readonly excess?: (reserve: Reserve) => number;
  /** A lower bound on the total disk size of all stores, whatever the machine. */
  readonly storeBytes?: number;
}

/** A machine type that competes in the search. `bound` is the best known lower bound on how many are needed. */
interface Contender {
  readonly machine: CatalogueMachine;
  readonly hardware: CatalogueHardware;
  readonly key: string;
  readonly cost: number;
  /** The number of nodes on one machine. */
  readonly nodes: number;
  bound: Omit<Trial, 'hardware'>;
}

/**
 * In a catalogue with more machines than this, the search first tries a few imaginary, oversized machines. Their counts
 * rule out many real machines at once. In a smaller catalogue, the extra trials do not pay off.
 */
const probeThreshold = 16;

/**
 * The total disk size that one trial needs is reused as a lower bound for other disks. It is first reduced by this
 * factor, because the usable share of a disk varies slightly with its size.
 */
const diskBoundFactor = 0.9;

/**
 * A branch-and-bound search. It tries machine types in the order of their lower bound on cost, and stops at the first
 * whose real cost equals its bound. The bounds come from trials: if 6 machines of one type are needed, then a type that
 * is no larger in any resource needs at least 6.
 */
export class MachineSearch {
  private readonly machines: readonly CatalogueMachine[];
  private readonly trials = new Map<string, Trial>();
  private readonly contenders: readonly Contender[];

  /** Creates the search. `cpuShare` is the fraction of the usual CPU limit that may be used, at most 1. */
  constructor(
    private readonly wish: Wish,
    private readonly arrangement: Arrangement,
    readonly role: DesignRole,
    private readonly cpuShare: number,
  ) {
    // Each built-in TiDB machine has room for PD too. A machine of the user's catalogue must allow PD.
    const mustAllowPd = this.runsPd && wish.plan.catalogue.length > 0;
    const allowed = wish.machines.filter(
      (machine) => mayRun(machine, role) && (!mustAllowPd || mayRun(machine, 'pd')),
    );
    this.machines = machinesOfWantedGrade(wish, arrangement, role, allowed);
    const bound = { count: minMachineCount(arrangement, role) };
    this.contenders = this.machines.map((machine) => {
      const hardware = this.hardwareOf(machine);
      const nodes = nodesPerMachineOf(wish, role, hardware);
      return { machine, hardware, key: keyOf(hardware), cost: costOf(machine), nodes, bound };
    });
  }

  /** Returns the reserve that the search applies by default. */
  get reserve(): Reserve {
    return this.wish.reserve ?? noReserve;
  }

  /** Returns a lower bound on the cost: the minimum number of machines times the cost of the cheapest machine. */
  get leastCost(): number {
    return (
      minMachineCount(this.arrangement, this.role) * Math.min(...this.contenders.map(({ cost }) => cost))
    );
  }

  private get runsPd(): boolean {
    return this.role === (this.arrangement.isPdShared ? 'tidb' : 'pd');
  }

  private get ignoresDisks(): boolean {
    return this.role === 'tidb' || this.role === 'pd';
  }

  /** Returns the cheapest choice that is not `banned` and costs less than `costLimit`, or undefined if there is none. */
  *cheapest(
    banned: ReadonlySet<CatalogueMachine> = new Set(),
    costLimit = Number.POSITIVE_INFINITY,
  ): Steps<MachineChoice | undefined> {
    for (;;) {
      // Find the contender with the lowest bound on cost. On a tie, prefer fewer machines.
      let best: Contender | undefined;
      for (const contender of this.contenders) {
        const { machine, cost } = contender;
        const { count } = contender.bound;
        if (banned.has(machine) || count > (machine.available ?? Number.MAX_SAFE_INTEGER)) continue;
        if (
          best === undefined ||
          (count * cost - best.bound.count * best.cost || count - best.bound.count) < 0
        )
          best = contender;
      }
      if (best === undefined || best.bound.count * best.cost >= costLimit) return undefined;
      const { machine, key, bound } = best;
      const untried = this.trials.has(key)
        ? undefined
        : this.hardwareToTry(machine).find((one) => !this.trials.has(keyOf(one)));
      if (untried === undefined) return { machine, count: bound.count };
      const { storeBytes = 0, ...counted } = this.count(untried, this.reserve);
      this.record({ hardware: untried, ...counted });
      this.boundByDisks(storeBytes);
      yield;
    }
  }

  /**
   * Returns how many machines of this kind are needed with a reserve, and `Counted.excess` for that count. The count
   * is infinite if no number is enough.
   */
  countFor(machine: CatalogueMachine, reserve: Reserve): Required<Pick<Counted, 'count' | 'excess'>> {
    const { count, excess = () => 0 } = this.count(this.hardwareOf(machine), reserve);
    return { count, excess };
  }

  /**
   * Returns `machine` and the machines that are pointless to try after it. If the role's disks do not affect the count,
   * those are the machines with the same cores and memory and no lower cost.
   */
  equivalentsOf(machine: CatalogueMachine): CatalogueMachine[] {
    if (!this.ignoresDisks || machine.available !== undefined) return [machine];
    return this.machines.filter(
      (one) =>
        one.cpuCores === machine.cpuCores &&
        one.memoryBytes === machine.memoryBytes &&
        costOf(one) >= costOf(machine),
    );
  }

  /**
   * Corrects a machine's count after a check of the whole cluster has shown that it is too low. An infinite `count`
   * rules the machine out.
   */
  correctCount(machine: CatalogueMachine, count: number, reason: Message): void {
    const hardware = this.hardwareOf(machine);
    // For PD, the new count is also a lower bound for smaller machines. For other roles it is not: a store may be
    // refused for being too large, which says nothing about smaller stores.
    this.record({ hardware, count, reason, isOnlyForThisHardware: this.role !== 'pd' });
  }

  /** Records that a machine with less memory than `bytes` is too small for all of its processes. */
  requireMemory(bytes: number, reason: Message): void {
    for (const { hardware } of this.contenders)
      if (hardware.memoryBytes < bytes)
        this.record({ hardware, count: Number.POSITIVE_INFINITY, reason, isOnlyForThisHardware: true });
  }

  /** Returns why each machine except the chosen one was rejected. */
  rejections(chosen: MachineChoice | undefined): Rejection[] {
    return this.contenders.flatMap(({ machine, bound }): Rejection[] => {
      const what = message(messages.what, { role: componentNames[this.role], machine: machine.name });
      const { count, reason = message(messages.many), cause = 'machine' } = bound;
      const { available = count } = machine;
      if (!Number.isFinite(count)) return [{ cause, what, reason, figures: tooSmallType(machine, reason) }];
      if (count > available)
        return [
          {
            cause: 'stock',
            what,
            reason: message(messages.stock, { count, available }),
            figures: tooRareType(machine, this.role, count),
          },
        ];
      const cost = count * costOf(machine);
      if (chosen === undefined || cost <= chosen.count * costOf(chosen.machine)) return [];
      const args = { count, cost: costMessage(cost, hasPrices(this.wish) ? 'USD' : 'relative') };
      return [{ cause: 'cost', what, reason: message(messages.cost, args) }];
    });
  }

  private hardwareOf({
    cpuCores,
    memoryBytes,
    diskBytes,
    diskIops,
    diskBytesPerSecond,
  }: CatalogueHardware): CatalogueHardware {
    const disk = this.role === 'tiproxy' ? { diskBytes: 0 } : { diskBytes, diskIops, diskBytesPerSecond };
    return { cpuCores, memoryBytes, ...disk };
  }

  /** Stores a trial, and raises the bounds of the contenders that have no more resources than the tried hardware. */
  private record(trial: Trial): void {
    const key = keyOf(trial.hardware);
    const nodes = nodesPerMachineOf(this.wish, this.role, trial.hardware);
    this.trials.set(key, trial);
    for (const contender of this.contenders) {
      // Several stores use more CPU than one, so a trial bounds only machines with the same number of nodes.
      const raisesBound =
        !trial.isOnlyForThisHardware &&
        trial.count > contender.bound.count &&
        contender.nodes === nodes &&
        !this.trials.has(contender.key) &&
        hasAtLeastResourcesOf(trial.hardware, contender.hardware);
      if (raisesBound || contender.key === key) contender.bound = trial;
    }
  }

  /**
   * Raises each bound to the number of disks that `storeBytes` needs. This rules out most small disks without a trial.
   */
  private boundByDisks(storeBytes: number): void {
    const { domains, replicas } = this.arrangement;
    for (const contender of storeBytes > 0 ? this.contenders : []) {
      // If each failure domain has a copy of all data, all domains have the same number of stores.
      const step = contender.nodes === 1 && domains.length <= replicas ? domains.length : 1;
      const count = step * Math.ceil(storeBytes / contender.hardware.diskBytes / step);
      if (count > contender.bound.count && !this.trials.has(contender.key)) contender.bound = { count };
    }
  }

  /**
   * Returns the hardware to try, ending with `machine` itself. In a large catalogue, three imaginary machines come
   * first. Each keeps one resource of `machine` (disk, cores or memory) and has the catalogue's maximum of the other
   * two, so its count is a lower bound for many real machines.
   */
  private hardwareToTry(machine: CatalogueMachine): CatalogueHardware[] {
    if (this.machines.length <= probeThreshold) return [this.hardwareOf(machine)];
    const maxOf = (key: 'cpuCores' | 'memoryBytes' | 'diskBytes') =>
      Math.max(...this.machines.map((one) => one[key]));
    const memoryBytes = maxOf('memoryBytes');
    return [
      { cpuCores: maxOf('cpuCores'), memoryBytes, diskBytes: machine.diskBytes },
      { cpuCores: machine.cpuCores, memoryBytes, diskBytes: maxOf('diskBytes') },
      { cpuCores: maxOf('cpuCores'), memoryBytes: machine.memoryBytes, diskBytes: maxOf('diskBytes') },
      machine,
    ].map((one) => this.hardwareOf(one));
  }

  /** Returns true if the search is for TiFlash's Compute Nodes. Its counts then include the arrangement's Write Nodes. */
  private get isOnS3(): boolean {
    return this.role === 'tiflash' && Boolean(this.arrangement.tiflash?.computeNodes);
  }

  /** Returns how many machines with this hardware the role needs. */
  private count(hardware: CatalogueHardware, reserve: Reserve): Counted {
    const { wish, arrangement, role, cpuShare } = this;
    if (this.isOnS3 && hardware.diskBytes < writeNodeDiskBytes) return tooSmall('disk-space');
    const { cpuCores, memoryBytes } = hardware;
    const seedHardware = this.ignoresDisks ? { cpuCores, memoryBytes, diskBytes: seedDiskBytes } : hardware;
    const key = `${JSON.stringify(arrangement)} ${role} ${keyOf(seedHardware)}`;
    const seed = cached(seedCache(wish.plan), key, () => seedCluster(wish, arrangement, role, seedHardware));
    const diskCount = this.isOnS3 ? 0 : countForDisks(wish, seed, role, hardware.diskBytes);
    if (!Number.isFinite(diskCount)) return tooSmall('disk-space');
    const counted = cached(countsCache(seed, reserve), `${cpuShare} ${wish.options.horizon}`, () =>
      this.countOn(seed, seedHardware, reserve),
    );
    return diskCount > counted.count ? { ...counted, count: diskCount } : counted;
  }

  /** Counts the machines that the role needs at the horizon, by running the search of `size` on the seed `described`. */
  private countOn(described: Description, hardware: CatalogueHardware, reserve: Reserve): Counted {
    const { wish, arrangement, role, cpuShare, runsPd } = this;
    const minCount = minMachineCount(arrangement, role);
    const works = reserve(described.demand).works.map((work) =>
      work.resource === 'cpu' && role !== 'pd'
        ? { ...work, limit: work.limit * cpuShare }
        : withGuessedSessions(work, described.demand),
    );
    const demand = { ...described.demand, works };
    const outlook = { month: wish.options.horizon, end: 'mid' } as const;
    const pdOverload = runsPd ? pdTimestampProblem(demand, outlook.month) : undefined;
    if (pdOverload !== undefined)
      return { count: Number.POSITIVE_INFINITY, reason: pdOverload, cause: 'load' };
    const countedComponent = this.isOnS3 ? 'tiflash-compute' : role;
    const counter = countersOf(described, demand).find(({ component }) => component === countedComponent);
    const smallest = counter?.smallest(outlook);
    if (smallest?.isAccepted === false) return { count: Number.POSITIVE_INFINITY };
    const fleet = smallest?.fleet ?? placedFleetOf(described);
    const demandOfRole = (wholeDemand: Demand): Demand => ({
      ...wholeDemand,
      works: wholeDemand.works.filter(
        ({ component }) => roleOf(component) === role || (component === 'pd' && runsPd),
      ),
    });
    // Find an exceeded limit that this search cannot cure by adding machines.
    const incurable = beyondLimits(fleet, demandOfRole(demand), outlook).find((usage) =>
      usage.component === 'pd'
        ? runsPd && ['cpu', 'memory'].includes(usage.resource)
        : usage.component === 'tiflash-write' || (usage.component === countedComponent && !needsNodes(usage)),
    );
    if (incurable !== undefined) return tooSmall(incurable.resource);
    const zones = new Set(arrangement.domains.map(({ zone }) => zone)).size;
    const machines =
      evenlySpreadCount(wish, zones, role, smallest) ??
      Math.ceil((counter?.count(outlook) ?? 0) / nodesPerMachineOf(wish, role, hardware));
    const excess = (otherReserve: Reserve) =>
      cached(excessCache(fleet, `${outlook.month}`), otherReserve, () => {
        const [worst] = shortfallsOf(fleet, otherReserve(demandOfRole(described.demand)), outlook.month);
        return worst === undefined ? 0 : worst.use / worst.limit;
      });
    const diskWork = role === 'tikv' ? diskWorkOf(demand, role) : undefined;
    const writeNodes = this.isOnS3 ? (arrangement.tiflash?.stores ?? 0) : 0;
    return {
      count: roundedUpForCloseReads(wish, zones, role, Math.max(minCount, machines + writeNodes)),
      excess,
      ...(diskWork && {
        storeBytes: (diskBoundFactor * diskWork.amount(outlook, minCount)) / diskWork.limit,
      }),
    };
  }
}

const noReserve: Reserve = (demand) => demand;

/**
 * An arbitrary disk size for roles whose disks do not affect the count. Machines that differ only in disks then share
 * a seed.
 */
const seedDiskBytes = 1e12;

/** The counts for each seed and reserve, keyed by CPU share and horizon. */
const countsCache = rememberedPair((_seed: Description, _reserve: Reserve) => new Map<string, Counted>());

/** The results of `Counted.excess` for each fleet. The key needs no role, because a fleet belongs to one role's seed. */
const excessCache = remembered((_: Fleet) => new Map<Reserve, number>());

function tooSmall(resource: keyof typeof resourceNames): Omit<Trial, 'hardware'> {
  const reason = message(messages.small, { resource: message(resourceNames[resource]) });
  return { count: Number.POSITIVE_INFINITY, reason };
}

/**
 * The seeds for each plan. The same hardware is tried again when searching for lower latency, more reserve or a safer
 * design.
 */
const seedCache = remembered((_: Wish['plan']) => new Map<string, Description>());

function keyOf(hardware: CatalogueHardware): string {
  const { cpuCores, memoryBytes, diskBytes, diskIops, diskBytesPerSecond } = hardware;
  return `${cpuCores} ${memoryBytes} ${diskBytes} ${diskIops} ${diskBytesPerSecond}`;
}
