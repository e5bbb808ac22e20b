/** Models TiKV's reserve of disk space. TiKV refuses writes once the free space falls to that reserve. */

import { atLeast } from '../../../base/facts/versions';
import type { Cluster } from '../../../input/cluster/cluster';
import { minReserveShare, reserveSettingOf } from '../../sizing/reserve';

/**
 * The first version that refuses writes on a nearly full disk. Older versions write until the disk is full, and then
 * stop.
 */
const firstRefusingVersion = 'v5.2.0';

/** A disk whose free space has fallen to the reserve. */
export interface FullDisk {
  readonly reserveBytes: number;
  /** True if TiKV refuses all writes. Otherwise `DROP`, `TRUNCATE` and `DELETE` still succeed. */
  readonly refusesAllWrites: boolean;
}

/** A function that tests whether a disk is full. It returns undefined as long as TiKV accepts every write. */
export type DiskReserve = (disk: {
  readonly capacityBytes: number;
  readonly availableBytes: number;
}) => FullDisk | undefined;

/**
 * Returns the function that tests whether a cluster's disk is full. The reserve is `storage.reserve-space`, but at
 * least 5 % of the disk. A setting of 0 disables the reserve. Source: tikv/tikv components/server/src/common.rs, and
 * check_normal_proposal_with_disk_full_opt of components/raftstore.
 */
export function diskReserveOf(cluster: Cluster): DiskReserve {
  const settingBytes = reserveSettingOf(cluster);
  if (settingBytes === 0 || !atLeast(cluster.version.value, firstRefusingVersion)) return () => undefined;
  return ({ capacityBytes, availableBytes }) => {
    const reserveBytes = Math.max(settingBytes, capacityBytes * minReserveShare);
    if (capacityBytes === 0 || availableBytes > reserveBytes) return undefined;
    return { reserveBytes, refusesAllWrites: availableBytes <= reserveBytes / 2 };
  };
}
