/** Names the settings that determine the memory of a process. */

import { asMap } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { engineIn, isPartitionedEngine } from '../../../input/config/storage-engine';
import { defaultCacheShare } from '../../../model/sizing/memory/cache-bytes';

/** The memory in bytes below which none of the servers can start. */
export const minServerMemoryBytes = 64 * 2 ** 20;

/** TiKV's key for the size of its block cache. */
export const cacheKey = 'storage.block-cache.capacity';
/** TiKV's key for the limit of all its memory. */
export const usageLimitKey = 'memory-usage-limit';

/** The setting with which each role limits its own memory. TiDB reads this setting only in versions before v6.5. */
export const limitKeys: Partial<Record<Role, string>> = {
  tikv: usageLimitKey,
  tidb: 'performance.server-memory-quota',
  tiflash: 'profiles.default.max_memory_usage_for_all_queries',
};

/** Returns the fraction of its memory that a store uses for the block cache by default, which depends on the engine. */
export function defaultCacheShareOf(cluster: Cluster, { config }: Pick<Instance, 'config'>): number {
  const engine = engineIn(asMap(config)) ?? engineIn(sharedConfig(cluster, 'tikv'));
  return defaultCacheShare(isPartitionedEngine(engine));
}
