import { asMap } from '../base/text/tree/walk';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { sharedConfig } from '../input/config/component-maps';
import { engineIn, isPartitionedEngine } from '../input/config/storage-engine';
import { defaultCacheShare } from '../model/sizing/memory/cache-bytes';

/** The share of its memory that a store takes for the block cache by default. It depends on the engine. */
export function usualCacheShare(cluster: Cluster, { config }: Pick<Instance, 'config'>): number {
  const engine = engineIn(asMap(config)) ?? engineIn(sharedConfig(cluster, 'tikv'));
  return defaultCacheShare(isPartitionedEngine(engine));
}
