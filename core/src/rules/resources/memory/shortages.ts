/** Turns the excesses of the memory budgets into shortages, each with the setting that causes it. */

import { groupBy } from '../../../base/collections/maps';
import type { Place } from '../../../base/text/tree/node';
import type { Cluster } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import {
  type BudgetExcess,
  type BudgetedProcess,
  cacheBytesOf,
  idleMemoryBudgets,
  type MemoryBudget,
  type MemoryExcess,
  worstExcessFirst,
} from '../../../model/sizing/memory/machines';
import { blobCacheKey, inMemoryKey } from '../../../model/sizing/memory/settings';
import { scalarSetting } from '../../settings';
import { cacheKey, limitKeys, memoryLeast, usageLimitKey } from './settings';

/** What is too large: a block cache for its process's limit, all caches for their machine, or the processes together. */
type Topic = 'cache-in-limit' | 'caches' | 'processes';

export interface MemoryShortage extends BudgetExcess {
  readonly topic: Topic;
  /** The process that uses the most memory, or that exceeds its own limit. */
  readonly taker: BudgetedProcess;
  /** The place of the setting that determines that process's memory. Undefined if defaults determine it. */
  readonly typed: Place | undefined;
}

/** Returns the shortages of one topic, grouped by the setting that causes them. Each group starts with its worst. */
export function memoryShortages(cluster: Cluster, plan: Plan | undefined, topic: Topic) {
  const isKnown = cluster.instances.some(({ resources }) => resources.memoryBytes !== undefined);
  const own = (isKnown ? idleMemoryBudgets(cluster, plan) : [])
    .flatMap((budget) => budget.excesses.map((excess) => shortageOf(cluster, budget, excess)))
    .filter((one) => one.topic === topic && !(topic === 'processes' && hasOwnRule(cluster, one)));
  return [...groupBy(own.sort(worstExcessFirst), ({ typed }) => typed).values()];
}

function shortageOf(cluster: Cluster, budget: MemoryBudget, excess: MemoryExcess): MemoryShortage {
  const { cause, capped, ofBytes, cacheBytes } = excess;
  const bytesOf = (one: BudgetedProcess) =>
    cause === 'caches' ? cacheBytesOf(one) : (one.needs.limitBytes ?? one.needs.bytes);
  const taker = capped ?? budget.processes.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
  const isCap = capped !== undefined || (budget.processes.length === 1 && taker.capBytes === ofBytes);
  const cache = scalarSetting(cluster, taker.instance, cacheKey);
  return cause === 'processes' || (isCap && cache === undefined)
    ? { topic: 'processes', budget, taker, typed: deciding(cluster, taker), ...excess }
    : {
        topic: isCap ? 'cache-in-limit' : 'caches',
        budget,
        taker,
        typed: cache,
        ...excess,
        bytes: cacheBytes,
      };
}

function deciding(cluster: Cluster, { instance, capBytes }: BudgetedProcess): Place | undefined {
  const settings = [inMemoryKey, blobCacheKey, limitKeys[instance.role], cacheKey].map(
    (key) => key && scalarSetting(cluster, instance, key),
  );
  return settings.find(Boolean) || (capBytes === undefined ? undefined : instance.resources.memoryBytes?.at);
}

/** Returns true if `k8s/resource-unit` (a tiny Pod) or `resources/usage-limit` (a rejected limit) reports the shortage. */
function hasOwnRule(cluster: Cluster, { taker: { instance, needs }, ofBytes }: MemoryShortage): boolean {
  if (cluster.kubernetes !== undefined && ofBytes < memoryLeast) return true;
  const isAbove =
    (needs.limitBytes ?? 0) > (instance.resources.memoryBytes?.value ?? Number.POSITIVE_INFINITY);
  return isAbove && instance.role === 'tikv' && scalarSetting(cluster, instance, usageLimitKey) !== undefined;
}
