/** Decides how far the settings that limit TiKV's reads and writes lower the bandwidth of its disks. */

import type { Values } from '../../engines/formula/sheet';
import { type Cluster, isTiKV, type Throttle } from '../../input/cluster/cluster';

/** The bytes that RocksDB reads from the disk for one block. */
export const blockBytes = 32 * 1024;

/**
 * Returns the throttle that binds first on some store, with the traffic of one disk at which it does, in bytes a second.
 * Returns undefined if there is none, or if the traffic is unknown.
 */
export function diskThrottleOf(
  cluster: Cluster,
  sheet: Values,
): { throttle: Throttle; bandwidth: number } | undefined {
  const throttled = cluster.instances.flatMap((one) => (isTiKV(one) && one.resources.throttles) || []);
  if (throttled.length === 0) return undefined;
  const total = sheet.value('disk_traffic')?.mid ?? 0;
  const read = (sheet.value('disk_reads')?.mid ?? 0) * blockBytes;
  const traffic = { read, write: total - read };
  return throttled
    .flatMap((throttles) =>
      (['read', 'write'] as const).flatMap((kind) => {
        const throttle = throttles[kind];
        return throttle && traffic[kind] > 0
          ? { throttle, bandwidth: (throttle.value * total) / traffic[kind] }
          : [];
      }),
    )
    .sort((a, b) => a.bandwidth - b.bandwidth)[0];
}
