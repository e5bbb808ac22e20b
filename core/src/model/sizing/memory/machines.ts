/**
 * Computes the memory budget of each machine and Pod from the needs of its processes. Two kinds of bound appear here:
 * - A cap is enforced on a process from outside, by its cgroup.
 * - A limit is the process's own setting for how much it may use.
 */

import { cached, groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { exactly } from '../../../base/units/quantity';
import { abandonedStores } from '../../../input/cluster/as-running';
import { type Cluster, type Instance, isTiKV, type Tenants } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import type { BudgetPart } from '../../results/budget';
import { numaMemoryOf } from '../core-pools';
import { componentsOf, neededOf, type SingleBudget } from '../own-budget';
import { cacheShareOfLimit } from './division';
import {
  idleNeeds,
  type ProcessNeeds,
  pageCacheBasisBytes,
  planOfIdleMemory,
  type SystemNeeds,
  systemNeeds,
} from './process-needs';

/** A process on its machine. */
export interface BudgetedProcess {
  readonly instance: Instance;
  readonly needs: ProcessNeeds;
  /** The process's cap: its `resource_control.memory_limit` or its Pod's limit, if that is less than the machine has. */
  readonly capBytes: number | undefined;
  /** The value of `numa_node`, if the cap is a TiKV's part of those NUMA nodes. TiKV's defaults ignore that cap. */
  readonly numaNodes?: string;
}

/** An amount of needed or allowed memory that exceeds the machine, or the cap of one process. */
export interface MemoryExcess {
  /**
   * With `failed`, the memory that is needed does not fit. With `warning`, it fits, but the sum of the processes'
   * limits does not.
   */
  readonly status: 'failed' | 'warning';
  /** The cause is `caches` if the block caches alone take too large a share of `availableBytes`. */
  readonly cause: 'caches' | 'processes';
  /** The process that exceeds its own cap. Undefined if the budget's total is exceeded. */
  readonly capped: BudgetedProcess | undefined;
  /** The amount that does not fit: the need if the status is `failed`, and otherwise the sum of the limits. */
  readonly bytes: number;
  /** The memory of the machine, or the cap of the process. */
  readonly availableBytes: number;
  /** The size of the block caches, including those of other clusters. */
  readonly cacheBytes: number;
}

export interface MemoryBudget extends SingleBudget {
  readonly resource: 'memory';
  readonly processes: readonly BudgetedProcess[];
  readonly system: SystemNeeds;
  /**
   * The processes of other clusters on the machine. The budget lists their memory as an extra part, which is named
   * `caches` and belongs to no instance.
   */
  readonly tenants: Tenants | undefined;
  /**
   * False if some parts are missing. That happens when a part is a fraction of the memory, and no file gives the
   * memory's size.
   */
  readonly isComplete: boolean;
  /** Everything that does not fit, even at the low end of what is guessed. The first excess sets the status. */
  readonly excesses: readonly MemoryExcess[];
}

export interface BudgetExcess extends MemoryExcess {
  readonly budget: MemoryBudget;
}

const idleBudgetCache = remembered((_: Cluster) => new Map<Plan | undefined, readonly MemoryBudget[]>());

/**
 * Returns the budgets without any load, from the settings alone. This needs no `Description`, so it is cheap enough for
 * a lint rule.
 */
export function idleMemoryBudgets(cluster: Cluster, plan?: Plan): readonly MemoryBudget[] {
  const relevantPlan = planOfIdleMemory(plan);
  return cached(idleBudgetCache(cluster), relevantPlan, () =>
    machineBudgets(cluster, relevantPlan, (_, idle) => idle),
  );
}

/**
 * Returns one budget for each machine or Pod, in file order. `needsUnderLoad` turns the idle needs of a process into
 * its needs under load.
 */
export function machineBudgets(
  cluster: Cluster,
  plan: Plan | undefined,
  needsUnderLoad: (instance: Instance, idle: ProcessNeeds) => ProcessNeeds,
): MemoryBudget[] {
  const systemNeedsCache = new Map<string, SystemNeeds>();
  const loneBudgetCache = new Map<ProcessNeeds, MemoryBudget>();
  const idle = idleNeeds(cluster, plan);
  // Each entry is an instance with its idle needs. A Pod has no host, so it forms a group of its own.
  const machines = groupBy(idle, (entry) => entry[0].host?.value.toLowerCase() ?? entry[0].id);
  const abandoned = abandonedStores(cluster);
  return [...machines.values()].map((listed) => {
    // A store that will not run again takes no memory from the others on its machine.
    const [first, ...others] =
      abandoned.length === 0 ? [] : listed.filter(([one]) => !abandoned.includes(one));
    const residents: typeof listed = first ? [first, ...others] : listed;
    const [[{ host, id }]] = residents;
    const scope = host?.value ?? id;
    const tenants = host && cluster.tenants?.get(host.value);
    const processes = residents.map((entry) => ({
      instance: entry[0],
      needs: needsUnderLoad(entry[0], entry[1]),
      capBytes: capOf(entry[0]),
      ...numaCapOf(entry[0], residents),
    }));
    const loneProcess = processes.length === 1 && tenants === undefined ? processes[0] : undefined;
    const copy = loneProcess && copyFor(loneBudgetCache.get(loneProcess.needs), scope, loneProcess);
    if (copy !== undefined) return copy;
    const pageCacheBasis = sum(residents.map(([instance, needs]) => pageCacheBasisBytes(instance, needs)));
    const isWholeMachine =
      host !== undefined && availableMemoryOf(residents.map(([instance]) => instance))?.isCap !== true;
    const system = cached(systemNeedsCache, `${pageCacheBasis} ${isWholeMachine}`, () =>
      systemNeeds(pageCacheBasis, isWholeMachine, plan),
    );
    const budget = budgetOf(scope, processes, system, tenants);
    if (loneProcess !== undefined) loneBudgetCache.set(loneProcess.needs, budget);
    return budget;
  });
}

/**
 * Copies `template`, the budget of a process that is alone on its machine, for another lone process with the same
 * needs. Returns undefined if the two machines differ in memory. Copying saves time, because the editor may compute a
 * thousand budgets per keystroke.
 */
function copyFor(
  template: MemoryBudget | undefined,
  scope: string,
  loneProcess: BudgetedProcess,
): MemoryBudget | undefined {
  const { instance } = loneProcess;
  const machineBytesOf = (other: Instance | undefined) => other?.resources.machineMemoryBytes?.value;
  if (
    template === undefined ||
    template.processes[0]?.capBytes !== loneProcess.capBytes ||
    machineBytesOf(template.instances[0]) !== machineBytesOf(instance)
  )
    return undefined;
  return {
    ...template,
    scope,
    instances: [instance],
    processes: [loneProcess],
    parts: template.parts.map((part) =>
      part.of ? { name: part.name, of: instance.id, bytes: part.bytes } : part,
    ),
    excesses: template.excesses.map((excess) => ({ ...excess, capped: excess.capped && loneProcess })),
  };
}

/** Returns the cap of a process. A memory size from the plan is the machine's memory, so it is not a cap. */
function capOf(instance: Instance): number | undefined {
  const memory = instance.resources.memoryBytes;
  return memory?.origin === 'plan' ? undefined : memory?.value;
}

/** Returns a TiKV's part of its NUMA nodes, if that is less than its other cap. The stores on them get equal parts. */
function numaCapOf(
  instance: Instance,
  residents: readonly (readonly [Instance, ProcessNeeds])[],
): Pick<BudgetedProcess, 'capBytes' | 'numaNodes'> | undefined {
  const bound = isTiKV(instance) ? numaMemoryOf(instance) : undefined;
  if (bound === undefined) return undefined;
  const stores = residents.filter(([other]) => isTiKV(other) && numaMemoryOf(other)?.nodes === bound.nodes);
  const capBytes = bound.bytes / stores.length;
  return capBytes < (capOf(instance) ?? Infinity) ? { capBytes, numaNodes: bound.nodes } : undefined;
}

/**
 * Returns the memory available to a budget, which is normally the machine's. If a process is alone in a Pod or on a
 * machine of unknown size, returns its cap.
 */
function availableMemoryOf(instances: readonly Instance[]): { bytes: number; isCap: boolean } | undefined {
  const machineBytes = Math.max(
    ...instances.map(({ resources }) => resources.machineMemoryBytes?.value ?? 0),
  );
  const [loneInstance] = instances.length === 1 ? instances : [];
  const cap =
    loneInstance && (loneInstance.host === undefined || machineBytes === 0) ? capOf(loneInstance) : undefined;
  if (cap !== undefined) return { bytes: cap, isCap: true };
  return machineBytes > 0 ? { bytes: machineBytes, isCap: false } : undefined;
}

function budgetOf(
  scope: string,
  processes: readonly BudgetedProcess[],
  system: SystemNeeds,
  tenants: Tenants | undefined,
): MemoryBudget {
  const instances = processes.map(({ instance }) => instance);
  const parts: BudgetPart[] = [];
  for (const { instance, needs } of processes)
    for (const { name, bytes } of needs.parts) parts.push({ name, of: instance.id, bytes });
  if (tenants?.memoryBytes) parts.push({ name: 'caches', bytes: exactly(tenants.memoryBytes) });
  if (system.bytes.mid > 0) parts.push({ name: 'system', bytes: system.bytes });
  const totalBytes = availableMemoryOf(instances)?.bytes ?? null;
  const limits = processes.flatMap(({ needs }) => needs.limitBytes ?? []);
  if (tenants?.memoryLimitBytes) limits.push(tenants.memoryLimitBytes);
  const limitBytes = limits.length === 0 ? null : sum(limits);
  const neededBytes = neededOf(parts);
  const isComplete = processes.every(({ needs }) => needs.isComplete);
  const ownCacheBytes = sum(processes.map(cacheBytesOf));
  // The block caches of other clusters count only if this cluster has one on the machine too.
  const totalCacheBytes = ownCacheBytes && ownCacheBytes + (tenants?.cacheBytes ?? 0);
  const excesses = excessesOf(
    excessOf(
      neededBytes.mid - sum(processes.map(({ needs }) => needs.guessedBytes)),
      limitBytes,
      totalCacheBytes,
      totalBytes,
    ),
    processes,
    totalBytes,
  );
  const isShortByGuess = processes.some(
    ({ needs }) => needs.guessedBytes > 0 && needs.bytes > (needs.limitBytes ?? Infinity),
  );
  return {
    resource: 'memory',
    scope,
    instances,
    components: componentsOf(instances),
    totalBytes,
    limitBytes,
    neededBytes,
    parts,
    processes,
    system,
    tenants,
    isComplete,
    excesses,
    status:
      totalBytes === null && excesses[0]?.status !== 'failed'
        ? 'unknown'
        : (excesses[0]?.status ?? (isShortByGuess ? 'warning' : isComplete ? 'ok' : 'unknown')),
  };
}

/**
 * Returns the excess if the need or the limit is above the available memory. Returns undefined if that memory is
 * unknown.
 */
function excessOf(
  needed: number,
  limit: number | null | undefined,
  cacheBytes: number,
  availableBytes: number | null | undefined,
  capped?: BudgetedProcess,
): MemoryExcess | undefined {
  // Allow one byte for rounding, because a default limit is computed from the memory size and may come out just above
  // it.
  if (
    availableBytes === null ||
    availableBytes === undefined ||
    Math.max(needed, (limit ?? 0) - 1) <= availableBytes
  )
    return undefined;
  const cause = cacheBytes > cacheShareOfLimit * availableBytes ? 'caches' : 'processes';
  return needed > availableBytes
    ? { status: 'failed', cause, capped, bytes: needed, availableBytes, cacheBytes }
    : { status: 'warning', cause, capped, bytes: limit ?? 0, availableBytes, cacheBytes };
}

/** Returns the excess of the whole machine and those of the caps, worst first. */
function excessesOf(
  machineExcess: MemoryExcess | undefined,
  processes: readonly BudgetedProcess[],
  totalBytes: number | null,
): MemoryExcess[] {
  const capExcesses = processes.flatMap((budgeted) => {
    const { needs, capBytes } = budgeted;
    // If a lone process's cap is the budget's total, `machineExcess` already covers it.
    const isCapTheTotal = processes.length === 1 && capBytes === totalBytes;
    return (
      (!isCapTheTotal &&
        excessOf(
          needs.bytes - needs.guessedBytes,
          needs.limitBytes,
          cacheBytesOf(budgeted),
          capBytes,
          budgeted,
        )) ||
      []
    );
  });
  // If every process exceeds its cap, the machine's excess is listed only if its status is worse than theirs.
  const isWorthListing =
    capExcesses.length < processes.length ||
    (machineExcess?.status === 'failed' && capExcesses.every(({ status }) => status !== 'failed'));
  return [...(machineExcess && isWorthListing ? [machineExcess] : []), ...capExcesses].sort(worstExcessFirst);
}

/** Returns the excess that gives each budget its status, with that budget. The worst comes first. */
export function worstExcesses(budgets: readonly MemoryBudget[]): BudgetExcess[] {
  return budgets
    .flatMap((budget) => {
      const [first] = budget.excesses;
      return first?.status === budget.status ? { budget, ...first } : [];
    })
    .sort(worstExcessFirst);
}

export function worstExcessFirst(a: MemoryExcess, b: MemoryExcess): number {
  return (
    Number(b.status === 'failed') - Number(a.status === 'failed') ||
    b.bytes / b.availableBytes - a.bytes / a.availableBytes
  );
}

/** Returns the most that a process may take: its limit, or its need if that is more. */
export function mayTakeBytes({ needs }: BudgetedProcess): number {
  return Math.max(needs.limitBytes ?? 0, needs.bytes - needs.guessedBytes);
}

/** Returns the size of a process's block cache, or 0 if it has none or the size is unknown. */
export function cacheBytesOf({ needs }: BudgetedProcess): number {
  return needs.cacheBytes ?? 0;
}
