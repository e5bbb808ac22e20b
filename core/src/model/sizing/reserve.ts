/**
 * Gives the two reserves of a TiKV's disk. TiKV refuses writes below the free space of `storage.reserve-space`. The
 * file system's reserve is missing from the available space, by which PD and TiKV go. A store's used space does not
 * show it, so it lowers the limits and is no part of a fill.
 */

import { remembered } from '../../base/collections/remembered';
import { atLeast } from '../../base/facts/versions';
import { asScalar } from '../../base/text/tree/walk';
import { parseReadableSize } from '../../base/units/bytes';
import type { Values } from '../../engines/formula/sheet';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { componentMaps } from '../../input/config/component-maps';
import { findPath } from '../../input/formats/keys';
import { volumeKindOf } from '../../input/formats/operator/volume-kind';
import type { Subject } from './subject';

const defaultReserveBytes = 5 * 1024 ** 3;

/** TiKV reserves at least this share of its disk. */
export const minReserveShare = 0.05;

/** Returns the setting in bytes. If the stores differ, the largest value counts. */
export const reserveSettingOf = remembered((cluster: Cluster): number => {
  const stated = componentMaps(cluster, 'tikv').flatMap(
    (map) => parseReadableSize(asScalar(findPath(map, 'storage.reserve-space')?.value)?.text ?? '') ?? [],
  );
  return stated.length === 0 ? defaultReserveBytes : Math.max(...stated);
});

/** Older versions write until the disk is full, and then stop. */
export const firstRefusingVersion = 'v5.2.0';

/** Returns true if TiKV refuses writes before its disk is full. */
export const keepsReserve = remembered(
  (cluster: Cluster) => reserveSettingOf(cluster) > 0 && atLeast(cluster.version.value, firstRefusingVersion),
);

/** The share of the reserve that TiKV keeps as its placeholder file. */
export const placeholderShareOfReserve = 0.2;

/**
 * Returns the free bytes at which a TiKV refuses writes: the setting, but at least 5 % of the disk. A setting of 0
 * disables the reserve. Source: tikv/tikv components/server/src/common.rs, `init_fs`.
 */
export function reserveBytesOn(cluster: Cluster, diskBytes: number): number {
  const bytes = reserveSettingOf(cluster);
  return bytes === 0 ? 0 : Math.max(bytes, minReserveShare * diskBytes);
}

/** Returns the bytes of a TiKV's placeholder file. TiKV creates it at its start, and reports it as used. */
export function placeholderBytesOn(cluster: Cluster, diskBytes: number): number {
  return Math.round(placeholderShareOfReserve * reserveBytesOn(cluster, diskBytes));
}

/**
 * Returns the share of a disk that TiKV reserves, or undefined if that is the usual 5 %. The default setting is more on
 * disks below 100 GiB. The share is capped, so that a disk always has some room and a count of stores exists.
 */
export function raisedReserveShare(cluster: Cluster, diskBytes: number | undefined): number | undefined {
  const bytes = reserveSettingOf(cluster);
  if (!diskBytes || !keepsReserve(cluster) || bytes <= minReserveShare * diskBytes) return undefined;
  return Math.min(0.8, bytes / diskBytes);
}

/** Returns the name of the formula for the usable share of a disk with none of TiKV's larger reserves, such as TiFlash's. */
export function largeDiskFormula(sheet: Values): string {
  const reservesMore =
    (sheet.value('reserve_share')?.mid ?? 0) > minReserveShare || sheet.value('file_system_share')?.mid;
  return reservesMore && sheet.value('large_usable_share') ? 'large_usable_share' : 'usable_share';
}

/** A plain `mkfs.ext4`, as in TiDB's manual (check-before-deployment), reserves this share. Source: mke2fs(8), `-m`. */
const ext4Share = 0.05;

/** If TiKV itself reserves more than this share of a disk, ext4's would leave no room, and no count of stores. */
const maxOwnShare = 0.75;

/**
 * Returns the fraction of each TiKV's disk that is assumed to be reserved. It is 0 once the available space is measured,
 * because the other files then include the real reserve. If the stores differ, the largest share counts.
 */
export const fileSystemShareOf = remembered(({ cluster, plan, profile, shapes }: Subject): number => {
  const stores = cluster.instances.filter(isTiKV);
  const isMeasured =
    plan?.observed.otherFiles !== undefined ||
    stores.some(
      (store) => cluster.otherBytes?.has(store.id) || cluster.running?.storeOf.get(store)?.availableBytes,
    );
  const isTiny = (raisedReserveShare(cluster, shapes.tikv.diskBytes) ?? 0) > maxOwnShare;
  // The capacity-planning text has a factor of its own for all reserves.
  if (isMeasured || isTiny || profile === 'textbook' || !hasOwnFileSystems(cluster)) return 0;
  return Math.max(0, ...stores.map((store) => shareOn(store, stores)));
});

/** Kubernetes formats a volume without a reserve, but it finds a local one formatted. Source: k8s.io/mount-utils, `-m0`. */
function hasOwnFileSystems(cluster: Cluster): boolean {
  const podSets = cluster.kubernetes?.podSets;
  return podSets?.some((set) => set.role === 'tikv' && volumeKindOf(set, cluster) === 'local') ?? true;
}

/** Returns the part of a store's capacity that lies in the reserve. `raftstore.capacity` may leave the reserve out. */
function shareOn(store: Instance, stores: readonly Instance[]): number {
  const { diskBytes: capacity, machineDiskBytes, sharedDisk } = store.resources;
  if (capacity?.origin !== 'file' || !capacity.value || machineDiskBytes === undefined) return ext4Share;
  const sharers =
    sharedDisk === undefined
      ? 1
      : stores.filter(({ resources }) => resources.sharedDisk === sharedDisk).length;
  const share = 1 - ((1 - ext4Share) * machineDiskBytes) / sharers / capacity.value;
  return Math.min(ext4Share, Number(share.toFixed(3)));
}
