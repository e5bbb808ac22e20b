/** Holds the sizes that the rules on memory share. */

import { asMap } from '../../../base/text/tree/walk';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { engineIn, isPartitionedEngine } from '../../../input/config/storage-engine';
import { defaultCacheShare } from '../../../model/sizing/memory/cache-bytes';

/** The memory in bytes below which none of the servers can start. */
export const minServerMemoryBytes = 64 * 2 ** 20;

/** Returns the fraction of its memory that a store uses for the block cache by default, which depends on the engine. */
export function defaultCacheShareOf(cluster: Cluster, { config }: Pick<Instance, 'config'>): number {
  const engine = engineIn(asMap(config)) ?? engineIn(sharedConfig(cluster, 'tikv'));
  return defaultCacheShare(isPartitionedEngine(engine));
}
