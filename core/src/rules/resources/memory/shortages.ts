/**
 * Finds the memory shortages of a cluster. A memory budget reports an *excess* when something does not fit. A
 * *shortage* is an excess together with the process and the setting that cause it.
 */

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
import { cacheKey, limitKeys, usageLimitKey } from '../../../model/sizing/memory/size-keys';
import { scalarSetting } from '../../settings';
import { minServerMemoryBytes } from './settings';

/**
 * What does not fit:
 * - `cache-in-limit`: a block cache exceeds the memory limit of its process.
 * - `caches`: the caches together exceed the machine's memory.
 * - `processes`: whole processes exceed the available memory.
 */
const topics = ['cache-in-limit', 'caches', 'processes'] as const;
type Topic = (typeof topics)[number];

export interface MemoryShortage extends BudgetExcess {
  readonly topic: Topic;
  /** The process that uses the most memory, or that exceeds its own limit. */
  readonly mainConsumer: BudgetedProcess;
  /** The place of the setting that determines that process's memory. Undefined if defaults determine it. */
  readonly settingAt: Place | undefined;
}

/** Returns the shortages of one topic, grouped by the setting that causes them. Each group starts with its worst. */
export function memoryShortages(cluster: Cluster, plan: Plan | undefined, topic: Topic) {
  const isAnyMemoryKnown = cluster.instances.some(({ resources }) => resources.memoryBytes !== undefined);
  const shortages = (isAnyMemoryKnown ? idleMemoryBudgets(cluster, plan) : [])
    .flatMap((budget) => {
      const all = budget.excesses.map((excess) => shortageOf(cluster, budget, excess));
      // The advice ends all shortages of a machine, so only those of its most specific topic are reported.
      const first = topics.find((one) => all.some((shortage) => shortage.topic === one));
      return first === topic ? all : [];
    })
    .filter((one) => one.topic === topic && !(topic === 'processes' && isReportedElsewhere(cluster, one)));
  return [...groupBy(shortages.sort(worstExcessFirst), ({ settingAt }) => settingAt).values()];
}

/** Finds the process and the setting behind an excess. */
function shortageOf(cluster: Cluster, budget: MemoryBudget, excess: MemoryExcess): MemoryShortage {
  // `capped` is the process that exceeds its own memory limit, if any.
  const { cause, capped, availableBytes, cacheBytes } = excess;
  const bytesOf = (one: BudgetedProcess) =>
    cause === 'caches' ? cacheBytesOf(one) : (one.needs.limitBytes ?? one.needs.bytes);
  const mainConsumer = capped ?? budget.processes.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
  const exceedsProcessLimit =
    capped?.numaNodes === undefined &&
    (capped !== undefined || (budget.processes.length === 1 && mainConsumer.capBytes === availableBytes));
  const cacheSetting = scalarSetting(cluster, mainConsumer.instance, cacheKey);
  return cause === 'processes' || (exceedsProcessLimit && cacheSetting === undefined)
    ? {
        topic: 'processes',
        budget,
        mainConsumer,
        settingAt: decidingSettingAt(cluster, mainConsumer),
        ...excess,
      }
    : {
        topic: exceedsProcessLimit ? 'cache-in-limit' : 'caches',
        budget,
        mainConsumer,
        settingAt: cacheSetting,
        ...excess,
        bytes: cacheBytes,
      };
}

/**
 * Returns the place of the first setting that determines the process's memory. Falls back to the place of the memory
 * limit on the process or Pod.
 */
function decidingSettingAt(
  cluster: Cluster,
  { instance, capBytes, numaNodes }: BudgetedProcess,
): Place | undefined {
  const settings = [inMemoryKey, blobCacheKey, limitKeys[instance.role], cacheKey].map(
    (key) => key && scalarSetting(cluster, instance, key),
  );
  return (
    settings.find(Boolean) ||
    (capBytes === undefined || numaNodes ? undefined : instance.resources.memoryBytes?.at)
  );
}

/** Returns true if `k8s/resource-unit` (a tiny Pod) or `resources/usage-limit` (a rejected limit) reports the shortage. */
function isReportedElsewhere(
  cluster: Cluster,
  { mainConsumer: { instance, needs }, availableBytes }: MemoryShortage,
): boolean {
  if (cluster.kubernetes !== undefined && availableBytes < minServerMemoryBytes) return true;
  const isLimitAboveMemory =
    (needs.limitBytes ?? 0) > (instance.resources.memoryBytes?.value ?? Number.POSITIVE_INFINITY);
  return (
    isLimitAboveMemory &&
    instance.role === 'tikv' &&
    scalarSetting(cluster, instance, usageLimitKey) !== undefined
  );
}
