/** How fast TiKV lets snapshots in and out. */

import { asScalar } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';

const usualBytes = 100 * 1024 ** 2;

/** Older versions call it `snap-max-write-bytes-per-sec`. Source: tikv/tikv src/server/config.rs, default 100 MiB; 0 is no limit. */
export const snapshotKeys = ['server.snap-io-max-bytes-per-sec', 'server.snap-max-write-bytes-per-sec'];

export function snapshotBytesPerSecond(cluster: Cluster): number {
  for (const map of componentMaps(cluster, 'tikv')) {
    for (const key of snapshotKeys) {
      const bytes = parseReadableSize(asScalar(findPath(map, key)?.value)?.text ?? '');
      if (bytes !== undefined) return bytes === 0 ? Number.POSITIVE_INFINITY : bytes;
    }
  }
  return usualBytes;
}
