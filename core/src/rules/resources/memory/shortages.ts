/** The machines, Pods and processes whose memory budget does not hold, each with its cause and the line that was typed. */

import { cached, groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Place } from '../../../base/text/tree/node';
import type { Cluster } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import {
  type BudgetedProcess,
  idleMemoryBudgets,
  type MemoryBudget,
} from '../../../model/sizing/memory/machines';
import { cacheBytesOf, cacheKey, limitKeys, memoryLeast, typedSetting, usageLimitKey } from './settings';

/** A block cache is too large for its process's limit, the caches are for their machine, or the processes are as a whole. */
export type Cause = 'cache-in-limit' | 'caches' | 'processes';

export interface MemoryShortage {
  readonly cause: Cause;
  readonly budget: MemoryBudget;
  /** The process that takes most, or that is beyond its own limit. */
  readonly taker: BudgetedProcess;
  /** The setting that decides for that process. Absent where defaults do. */
  readonly typed: Place | undefined;
  /** What is taken, and what there is. */
  readonly bytes: number;
  readonly ofBytes: number;
  /** `bytes` are needed, and not only allowed. */
  readonly isNeeded: boolean;
}

/** TiKV expects to take its cache ÷ 0.6. Source: tikv/tikv, src/config/mod.rs. */
const cacheShareMax = 0.6;

const byPlan = remembered((_: Cluster) => new Map<Plan | undefined, readonly MemoryShortage[]>());

/** The shortages of one cause, in groups with the same typed line. The worst of a group is first. */
export function memoryShortages(cluster: Cluster, plan: Plan | undefined, cause: Cause) {
  const all = cached(byPlan(cluster), plan, () => shortagesOf(cluster, plan));
  const own = all.filter((one) => one.cause === cause);
  own.sort((a, b) => Number(b.isNeeded) - Number(a.isNeeded) || b.bytes / b.ofBytes - a.bytes / a.ofBytes);
  return [...groupBy(own, ({ typed }) => typed).values()];
}

function shortagesOf(cluster: Cluster, plan: Plan | undefined): MemoryShortage[] {
  if (cluster.instances.every(({ resources }) => resources.memoryBytes === undefined)) return [];
  const shortages: MemoryShortage[] = [];
  for (const budget of idleMemoryBudgets(cluster, plan)) {
    if (budget.status === 'ok') continue;
    const beyond = budget.processes.flatMap((taker) => beyondCap(cluster, budget, taker));
    shortages.push(...beyond);
    if (beyond.length < budget.processes.length) shortages.push(...beyondTotal(cluster, budget));
  }
  return shortages.filter((one) => one.cause !== 'processes' || !hasOwnRule(cluster, one));
}

function beyondCap(cluster: Cluster, budget: MemoryBudget, taker: BudgetedProcess): MemoryShortage[] {
  const { needs, capBytes: ofBytes } = taker;
  const { limitBytes = 0 } = needs;
  if (!ofBytes || Math.max(needs.bytes, limitBytes - 1) <= ofBytes) return [];
  const isNeeded = needs.bytes > ofBytes;
  const common = { budget, taker, ofBytes, isNeeded };
  const [cache, typed] = [cacheBytesOf(taker), typedSetting(cluster, taker.instance, cacheKey)];
  if (typed !== undefined && cache > cacheShareMax * ofBytes)
    return [{ ...common, cause: 'cache-in-limit', typed, bytes: cache }];
  const bytes = isNeeded ? needs.bytes : limitBytes;
  return [{ ...common, cause: 'processes', typed: deciding(cluster, taker), bytes }];
}

function beyondTotal(cluster: Cluster, budget: MemoryBudget): MemoryShortage[] {
  const { totalBytes: ofBytes, neededBytes, processes, tenants } = budget;
  const allowed = budget.limitBytes ?? 0;
  const caches = sum(processes.map(cacheBytesOf));
  const allCaches = caches && caches + (tenants?.cacheBytes ?? 0);
  if (!ofBytes || Math.max(neededBytes.mid, allowed - 1) <= ofBytes) return [];
  const isNeeded = neededBytes.mid > ofBytes;
  const common = { budget, ofBytes, isNeeded };
  const largest = (bytesOf: (taker: BudgetedProcess) => number) =>
    processes.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
  if (allCaches > cacheShareMax * ofBytes) {
    const taker = largest(cacheBytesOf);
    const typed = typedSetting(cluster, taker.instance, cacheKey);
    return [{ ...common, cause: 'caches', taker, typed, bytes: allCaches }];
  }
  const taker = largest(({ needs }) => needs.limitBytes ?? needs.bytes);
  const bytes = isNeeded ? neededBytes.mid : allowed;
  return [{ ...common, cause: 'processes', taker, typed: deciding(cluster, taker), bytes }];
}

function deciding(cluster: Cluster, { instance, capBytes }: BudgetedProcess): Place | undefined {
  const settings = [limitKeys[instance.role], cacheKey].map(
    (key) => key && typedSetting(cluster, instance, key),
  );
  return settings.find(Boolean) || (capBytes === undefined ? undefined : instance.resources.memoryBytes?.at);
}

/** `k8s/resource-unit` reports a Pod of a few bytes, and `resources/usage-limit` a limit that TiKV refuses. */
function hasOwnRule(cluster: Cluster, { taker: { instance, needs }, ofBytes }: MemoryShortage): boolean {
  if (cluster.kubernetes !== undefined && ofBytes < memoryLeast) return true;
  const isAbove =
    (needs.limitBytes ?? 0) > (instance.resources.memoryBytes?.value ?? Number.POSITIVE_INFINITY);
  return isAbove && instance.role === 'tikv' && typedSetting(cluster, instance, usageLimitKey) !== undefined;
}
