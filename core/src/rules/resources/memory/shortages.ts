/** The excesses of the memory budgets, each with the line that was typed. */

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
import { typedSetting } from '../../settings';
import { cacheKey, limitKeys, memoryLeast, usageLimitKey } from './settings';

/** A block cache is too large for its process's limit, the caches are for their machine, or the processes are as a whole. */
type Topic = 'cache-in-limit' | 'caches' | 'processes';

export interface MemoryShortage extends BudgetExcess {
  readonly topic: Topic;
  /** The process that takes most, or that is beyond its own limit. */
  readonly taker: BudgetedProcess;
  /** The setting that decides for that process. Absent where defaults do. */
  readonly typed: Place | undefined;
}

/** Returns the shortages that one rule reports, in groups with the same typed line. The worst of a group is first. */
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
  const cache = typedSetting(cluster, taker.instance, cacheKey);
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
