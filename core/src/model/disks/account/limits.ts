/** Models TiKV's reserve of disk space. TiKV refuses writes once the free space falls to that reserve. */

import { atLeast } from '../../../base/facts/versions';
import type { Cluster } from '../../../input/cluster/cluster';
import { reserveBytesOn, reserveSettingOf } from '../../sizing/reserve';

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
 * Returns the function that tests whether a cluster's disk is full. Source: tikv/tikv components/raftstore,
 * check_normal_proposal_with_disk_full_opt.
 */
export function diskReserveOf(cluster: Cluster): DiskReserve {
  if (reserveSettingOf(cluster) === 0 || !atLeast(cluster.version.value, firstRefusingVersion))
    return () => undefined;
  return ({ capacityBytes, availableBytes }) => {
    const reserveBytes = reserveBytesOn(cluster, capacityBytes);
    if (capacityBytes === 0 || availableBytes > reserveBytes) return undefined;
    return { reserveBytes, refusesAllWrites: availableBytes <= reserveBytes / 2 };
  };
}
