/** Records what is on the disk of each store. Every answer about space reads these records. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Description } from './describe';
import type { Node } from './nodes';
import { storesOnSameDisk } from './stores';

/**
 * One store's part of its disk. If several stores share a disk, each gets an equal part of its size and of
 * `otherBytes`, the bytes that belong to no store.
 */
export interface StoreDisk {
  /** All stores on this disk, including this one. */
  readonly sharedBy: readonly Node[];
  /** The store's part of the disk's size. 0 if no file gives it. */
  readonly sizeBytes: number;
  /** The store's own data. */
  readonly ownBytes: number;
  /**
   * The bytes of everything else, such as logs and backups. They come from a dump, or else from the estimate for the
   * colocated processes.
   */
  readonly otherBytes: number;
  /** The part of `otherBytes` that grows with the queries. */
  readonly growingBytes: number;
  /** True if a dump has measured these figures. */
  readonly isMeasured: boolean;
  /** True if a dump shows less free space than TiKV keeps in reserve. Such a store accepts no Raft entries. */
  readonly refusesWrites: boolean;
}

/** Returns the record of each store, by the id of its node. */
export const storeDisks = remembered((cluster: Description): ReadonlyMap<string, StoreDisk> => {
  const { stores, colocated, data, diskReserve } = cluster;
  const hasDump = cluster.dumps.includes('store');
  const disks = new Map<string, StoreDisk>();
  for (const described of stores) {
    const { node, store, hasPdId } = described;
    const storesOnDisk = storesOnSameDisk(stores, described);
    const dataBytes = sum(storesOnDisk.map((other) => other.store.usedBytes));
    // `hasPdId` means that the dump lists this store.
    const isMeasured = hasDump && hasPdId && store.capacityBytes > 0;
    const measuredOtherBytes = (store.capacityBytes - store.availableBytes - dataBytes) / storesOnDisk.length;
    // Use the estimate for the colocated processes only if the disk is not measured and the amount of data is known.
    // If that amount is unknown, the fill of the whole disk is assumed, and already includes those processes.
    const colocatedEstimate = isMeasured || data.isAssumed ? undefined : colocated.get(node.id);
    disks.set(node.id, {
      sharedBy: storesOnDisk.map((other) => other.node),
      sizeBytes: store.capacityBytes / storesOnDisk.length,
      ownBytes: store.usedBytes,
      otherBytes: isMeasured ? Math.max(0, Math.round(measuredOtherBytes)) : (colocatedEstimate?.bytes ?? 0),
      growingBytes: colocatedEstimate?.growingBytes ?? 0,
      isMeasured,
      // `diskReserve` returns undefined as long as TiKV accepts every write.
      refusesWrites: isMeasured && node.role === 'tikv' && diskReserve(store) !== undefined,
    });
  }
  return disks;
});

/** Returns the stores that are too full to accept writes. They still vote, and they serve reads. */
export function fullStores(cluster: Description): Node[] {
  if (!cluster.dumps.includes('store')) return [];
  const disks = storeDisks(cluster);
  return cluster.stores.flatMap(({ node }) => (disks.get(node.id)?.refusesWrites ? node : []));
}

/**
 * Returns the store of `role` with the fullest disk in the dump. Only nodes that pass `isIncluded` count. In the
 * result, `scope` is the node's id and `use` is the filled fraction, from 0 to 1.
 */
export function fullestMeasured(
  cluster: Description,
  role: Role,
  isIncluded: (node: Node) => boolean,
): { readonly scope: string; readonly use: number } | undefined {
  if (!cluster.dumps.includes('store')) return undefined;
  const disks = storeDisks(cluster);
  return cluster.stores
    .filter(({ node }) => node.role === role && disks.get(node.id)?.isMeasured && isIncluded(node))
    .map(({ node, store }) => ({ scope: node.id, use: 1 - store.availableBytes / store.capacityBytes }))
    .sort((a, b) => b.use - a.use)[0];
}
