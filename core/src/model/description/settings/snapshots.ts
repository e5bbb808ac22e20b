/** Reads TiKV's limit on the speed of sending and receiving snapshots. */

import { asScalar } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';

const defaultBytesPerSecond = 100 * 1024 ** 2;

/**
 * The setting under its current and its older name. The default is 100 MiB, and 0 means no limit. Source: tikv/tikv
 * src/server/config.rs.
 */
export const snapshotKeys = ['server.snap-io-max-bytes-per-sec', 'server.snap-max-write-bytes-per-sec'];

export function snapshotBytesPerSecond(cluster: Cluster): number {
  for (const map of componentMaps(cluster, 'tikv')) {
    for (const key of snapshotKeys) {
      const bytes = parseReadableSize(asScalar(findPath(map, key)?.value)?.text ?? '');
      if (bytes !== undefined) return bytes === 0 ? Number.POSITIVE_INFINITY : bytes;
    }
  }
  return defaultBytesPerSecond;
}
