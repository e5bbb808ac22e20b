import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { instanceSettings } from '../../../input/config/instance-settings';

/** Returns the size of a Compute Node's cache in bytes, which is 0 unless it is set. No cache is larger than its disk. */
export function computeCacheBytes(cluster: Cluster, node: Instance): number {
  const capacity = instanceSettings(cluster, 'tiflash')(node).amount('storage.remote.cache.capacity') ?? 0;
  return Math.min(capacity, node.resources.diskBytes?.value ?? capacity);
}
