/** Computes the memory budget of each machine and Pod from the needs of its processes. */

import { cached, groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { exactly } from '../../../base/units/quantity';
import type { Cluster, Instance, Tenants } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import type { BudgetPart } from '../../results/budget';
import { componentsOf, neededOf, type OwnBudget } from '../own-budget';
import {
  idleNeeds,
  type ProcessNeeds,
  planOfIdleMemory,
  type SystemNeeds,
  storingBytes,
  systemNeeds,
} from './process-needs';

/** A process on its machine. */
export interface BudgetedProcess {
  readonly instance: Instance;
  readonly needs: ProcessNeeds;
  /** The process's cap: its `resource_control.memory_limit` or its Pod's limit, if that is less than the machine has. */
  readonly capBytes: number | undefined;
}

/** An amount of needed or allowed memory that exceeds the machine, or the cap of one process. */
export interface MemoryExcess {
  /** `failed`: `bytes` are needed. `warning`: only the processes' own limits add up to `bytes`. */
  readonly status: 'failed' | 'warning';
  /** `caches`: the block caches alone take too large a share of `ofBytes`. */
  readonly cause: 'caches' | 'processes';
  /** The process that exceeds its own cap. Undefined if the budget's total is exceeded. */
  readonly capped: BudgetedProcess | undefined;
  readonly bytes: number;
  readonly ofBytes: number;
  /** The size of the block caches, including those of other clusters. */
  readonly cacheBytes: number;
}

export interface MemoryBudget extends OwnBudget {
  readonly resource: 'memory';
  readonly processes: readonly BudgetedProcess[];
  readonly system: SystemNeeds;
  /** The processes of other clusters on the machine. They appear as one part `caches` without `of`. */
  readonly tenants: Tenants | undefined;
  /** False if parts are missing, because they are fractions of a memory size that no file gives. */
  readonly isComplete: boolean;
  /** Everything that does not fit. The first excess sets the status. No other code compares memory with its limits. */
  readonly excesses: readonly MemoryExcess[];
}

export interface BudgetExcess extends MemoryExcess {
  readonly budget: MemoryBudget;
}

/**
 * The largest fraction of memory for block caches, because TiKV expects to use its cache ÷ 0.6. Source: tikv/tikv,
 * src/config/mod.rs.
 */
const cacheShareMost = 0.6;

const byPlan = remembered((_: Cluster) => new Map<Plan | undefined, readonly MemoryBudget[]>());

/**
 * Returns the budgets without any load, from the settings alone. They need no description, so they are cheap enough
 * for a rule.
 */
export function idleMemoryBudgets(cluster: Cluster, plan?: Plan): readonly MemoryBudget[] {
  const own = planOfIdleMemory(plan);
  return cached(byPlan(cluster), own, () => machineBudgets(cluster, own, (_, idle) => idle));
}

/** Returns one budget for each machine or Pod, in file order. `loaded` returns the needs of a process under its load. */
export function machineBudgets(
  cluster: Cluster,
  plan: Plan | undefined,
  loaded: (instance: Instance, idle: ProcessNeeds) => ProcessNeeds,
): MemoryBudget[] {
  const systems = new Map<string, SystemNeeds>();
  const alone = new Map<ProcessNeeds, MemoryBudget>();
  const idle = idleNeeds(cluster, plan);
  const machines = groupBy(idle, (entry) => entry[0].host?.value.toLowerCase() ?? entry[0].id);
  return [...machines.values()].map((own) => {
    const { host, id } = own[0][0];
    const scope = host?.value ?? id;
    const tenants = host && cluster.tenants?.get(host.value);
    const processes = own.map((entry) => ({
      instance: entry[0],
      needs: loaded(entry[0], entry[1]),
      capBytes: capOf(entry[0]),
    }));
    const only = processes.length === 1 && tenants === undefined ? processes[0] : undefined;
    const copy = only && copyFor(alone.get(only.needs), scope, only);
    if (copy !== undefined) return copy;
    const storing = sum(own.map(([instance, needs]) => storingBytes(instance, needs)));
    const isMachine = host !== undefined && totalOf(own.map(([instance]) => instance))?.isCap !== true;
    const system = cached(systems, `${storing} ${isMachine}`, () => systemNeeds(storing, isMachine, plan));
    const budget = budgetOf(scope, processes, system, tenants);
    if (only !== undefined) alone.set(only.needs, budget);
    return budget;
  });
}

/**
 * Copies the budget of an equal lone process if the machines are equal too. This saves time, because a keystroke may
 * need a thousand budgets.
 */
function copyFor(
  model: MemoryBudget | undefined,
  scope: string,
  one: BudgetedProcess,
): MemoryBudget | undefined {
  const { instance } = one;
  const machineOf = (other: Instance | undefined) => other?.resources.machineMemoryBytes?.value;
  if (model === undefined || machineOf(model.instances[0]) !== machineOf(instance)) return undefined;
  return {
    ...model,
    scope,
    instances: [instance],
    processes: [one],
    parts: model.parts.map((part) =>
      part.of ? { name: part.name, of: instance.id, bytes: part.bytes } : part,
    ),
    excesses: model.excesses.map((excess) => ({ ...excess, capped: excess.capped && one })),
  };
}

function capOf(instance: Instance): number | undefined {
  const seen = instance.resources.memoryBytes;
  return seen?.origin === 'plan' ? undefined : seen?.value;
}

/**
 * Returns the memory available to a budget: the machine's, or the cap of a lone process in a Pod or on an unknown
 * machine.
 */
function totalOf(instances: readonly Instance[]): { bytes: number; isCap: boolean } | undefined {
  const machine = Math.max(...instances.map(({ resources }) => resources.machineMemoryBytes?.value ?? 0));
  const [alone] = instances.length === 1 ? instances : [];
  const cap = alone && (alone.host === undefined || machine === 0) ? capOf(alone) : undefined;
  if (cap !== undefined) return { bytes: cap, isCap: true };
  return machine > 0 ? { bytes: machine, isCap: false } : undefined;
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
  const totalBytes = totalOf(instances)?.bytes ?? null;
  const limits = processes.flatMap(({ needs }) => needs.limitBytes ?? []);
  if (tenants?.memoryLimitBytes) limits.push(tenants.memoryLimitBytes);
  const limitBytes = limits.length === 0 ? null : sum(limits);
  const neededBytes = neededOf(parts);
  const isComplete = processes.every(({ needs }) => needs.isComplete);
  const ownCaches = sum(processes.map(cacheBytesOf));
  const caches = ownCaches && ownCaches + (tenants?.cacheBytes ?? 0);
  const excesses = excessesOf(
    excessOf(neededBytes.mid, limitBytes, caches, totalBytes),
    processes,
    totalBytes,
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
        : (excesses[0]?.status ?? (isComplete ? 'ok' : 'unknown')),
  };
}

function excessOf(
  needed: number,
  limit: number | null | undefined,
  cacheBytes: number,
  ofBytes: number | null | undefined,
  capped?: BudgetedProcess,
): MemoryExcess | undefined {
  // Allow one byte of rounding, because a limit may be a share of the memory divided by that same share.
  if (ofBytes === null || ofBytes === undefined || Math.max(needed, (limit ?? 0) - 1) <= ofBytes)
    return undefined;
  const cause = cacheBytes > cacheShareMost * ofBytes ? 'caches' : 'processes';
  return needed > ofBytes
    ? { status: 'failed', cause, capped, bytes: needed, ofBytes, cacheBytes }
    : { status: 'warning', cause, capped, bytes: limit ?? 0, ofBytes, cacheBytes };
}

/** Returns the excess of the whole machine and those of the caps, worst first. */
function excessesOf(
  whole: MemoryExcess | undefined,
  processes: readonly BudgetedProcess[],
  totalBytes: number | null,
): MemoryExcess[] {
  const ofCaps = processes.flatMap((one) => {
    const { needs, capBytes } = one;
    const isTotal = processes.length === 1 && capBytes === totalBytes;
    return (!isTotal && excessOf(needs.bytes, needs.limitBytes, cacheBytesOf(one), capBytes, one)) || [];
  });
  // If every process exceeds its cap, the excess of the whole adds nothing, unless it is worse.
  const isNew =
    ofCaps.length < processes.length ||
    (whole?.status === 'failed' && ofCaps.every(({ status }) => status !== 'failed'));
  return [...(whole && isNew ? [whole] : []), ...ofCaps].sort(worstExcessFirst);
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
    Number(b.status === 'failed') - Number(a.status === 'failed') || b.bytes / b.ofBytes - a.bytes / a.ofBytes
  );
}

/** Returns the size of a process's block cache, or 0 if it has none or the size is unknown. */
export function cacheBytesOf({ needs }: BudgetedProcess): number {
  return needs.cacheBytes ?? 0;
}
