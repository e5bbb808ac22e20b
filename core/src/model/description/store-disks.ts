/** Records what is on the disk of each store. Every answer about space reads these records. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Description } from './describe';
import type { Node } from './nodes';

/** One store's part of its disk. Stores that share a disk have equal parts of its size and of its other bytes. */
export interface StoreDisk {
  /** The store's part of the disk's size. 0 if no file gives it. */
  readonly sizeBytes: number;
  /** The store's own data. */
  readonly ownBytes: number;
  /** Everything else, such as logs and backups: what a dump shows, or else what the plan gives the other processes. */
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
  for (const sharing of groupBy(stores, ({ disk }) => disk).values()) {
    const dataBytes = sum(sharing.map(({ store }) => store.usedBytes));
    for (const { node, store, hasPdId } of sharing) {
      const isMeasured = hasDump && hasPdId && store.capacityBytes > 0;
      const measured = (store.capacityBytes - store.availableBytes - dataBytes) / sharing.length;
      // An assumed fill covers the whole disk, so it includes the other processes.
      const planned = isMeasured || data.isAssumed ? undefined : colocated.get(node.id);
      disks.set(node.id, {
        sizeBytes: store.capacityBytes / sharing.length,
        ownBytes: store.usedBytes,
        otherBytes: isMeasured ? Math.max(0, Math.round(measured)) : (planned?.bytes ?? 0),
        growingBytes: planned?.growingBytes ?? 0,
        isMeasured,
        refusesWrites: isMeasured && node.role === 'tikv' && diskReserve(store) !== undefined,
      });
    }
  }
  return disks;
});

/** Returns the stores that are too full to accept writes. They still vote, and they serve reads. */
export function fullStores(cluster: Description): Node[] {
  if (!cluster.dumps.includes('store')) return [];
  const disks = storeDisks(cluster);
  return cluster.stores.flatMap(({ node }) => (disks.get(node.id)?.refusesWrites ? node : []));
}

/** Returns the fullest disk that a dump shows among the stores of a role, as a share of 0..1. */
export function fullestMeasured(
  cluster: Description,
  role: Role,
  isCounted: (node: Node) => boolean,
): { readonly scope: string; readonly use: number } | undefined {
  if (!cluster.dumps.includes('store')) return undefined;
  const disks = storeDisks(cluster);
  return cluster.stores
    .filter(({ node }) => node.role === role && disks.get(node.id)?.isMeasured && isCounted(node))
    .map(({ node, store }) => ({ scope: node.id, use: 1 - store.availableBytes / store.capacityBytes }))
    .sort((a, b) => b.use - a.use)[0];
}
