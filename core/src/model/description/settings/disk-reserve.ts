/** What TiKV keeps of its disk for the day on which it is full, and what it refuses from then on. */

import { atLeast } from '../../../base/facts/versions';
import { asScalar } from '../../../base/text/tree/walk';
import { parseReadableSize } from '../../../base/units/bytes';
import type { Cluster } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';

const usualBytes = 5 * 1024 ** 3;
const leastShare = 0.05;

/** Older versions write until the disk is full, and stop. */
const refusesSince = 'v5.2.0';

export interface FullDisk {
  readonly reserveBytes: number;
  /** Without it `DROP`, `TRUNCATE` and `DELETE` still go through. */
  readonly isForAll: boolean;
}

/** Bytes. Nothing as long as TiKV takes every write. */
export type DiskReserve = (disk: {
  readonly capacityBytes: number;
  readonly availableBytes: number;
}) => FullDisk | undefined;

/**
 * `storage.reserve-space`, and 5 % of the disk at the least; 0 switches it off. Source: tikv/tikv
 * components/server/src/common.rs, and check_normal_proposal_with_disk_full_opt of components/raftstore.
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
