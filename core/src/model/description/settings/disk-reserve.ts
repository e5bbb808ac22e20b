/** Models the disk space that TiKV reserves for a full disk, and the writes that it refuses once it reaches that reserve. */

import { atLeast } from '../../../base/facts/versions';
import { asScalar } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';

const usualBytes = 5 * 1024 ** 3;
const leastShare = 0.05;

/**
 * The first version that refuses writes on a nearly full disk. Older versions write until the disk is full, and then
 * stop.
 */
const refusesSince = 'v5.2.0';

export interface FullDisk {
  readonly reserveBytes: number;
  /** True if TiKV refuses all writes. Otherwise `DROP`, `TRUNCATE` and `DELETE` still succeed. */
  readonly isForAll: boolean;
}

/** A function that judges a disk by its bytes. It returns undefined as long as TiKV accepts every write. */
export type DiskReserve = (disk: {
  readonly capacityBytes: number;
  readonly availableBytes: number;
}) => FullDisk | undefined;

/**
 * Returns the reserve of a cluster: `storage.reserve-space`, but at least 5 % of the disk. A setting of 0 disables
 * it. Source: tikv/tikv components/server/src/common.rs, and check_normal_proposal_with_disk_full_opt of
 * components/raftstore.
 */
export function diskReserveOf(cluster: Cluster): DiskReserve {
  const setting = componentMaps(cluster, 'tikv')
    .map((map) => parseReadableSize(asScalar(findPath(map, 'storage.reserve-space')?.value)?.text ?? ''))
    .find((bytes) => bytes !== undefined);
  const settingBytes = setting ?? usualBytes;
  if (settingBytes === 0 || !atLeast(cluster.version.value, refusesSince)) return () => undefined;
  return ({ capacityBytes, availableBytes }) => {
    const reserveBytes = Math.max(settingBytes, capacityBytes * leastShare);
    if (capacityBytes === 0 || availableBytes > reserveBytes) return undefined;
    return { reserveBytes, isForAll: availableBytes <= reserveBytes / 2 };
  };
}
