/** The settings that size the memory of a process, and where they stand. */

import type { ScalarNode } from '../../../base/text/tree/node';
import { asMap, asScalar } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';

/** Less than any of the servers needs to start. */
export const memoryLeast = 64 * 2 ** 20;

export const cacheKey = 'storage.block-cache.capacity';
export const usageLimitKey = 'memory-usage-limit';

/** The key with which a process limits itself. TiDB reads its key only before v6.5. */
export const limitKeys: Partial<Record<Role, string>> = {
  tikv: usageLimitKey,
  tidb: 'performance.server-memory-quota',
  tiflash: 'profiles.default.max_memory_usage_for_all_queries',
};

/** The instance's own value, else the one that all share. */
export function typedSetting(
  cluster: Cluster,
  { config, role }: Instance,
  key: string,
): ScalarNode | undefined {
  return asScalar((findPath(asMap(config), key) ?? findPath(sharedConfig(cluster, role), key))?.value);
}
