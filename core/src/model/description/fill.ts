import { sum } from '../../base/collections/sum';
import type { Description } from './describe';
import type { DescribedStore } from './stores';

/** The share of their disks that these stores fill; nothing where no disk is known. */
export function fillOf(
  stores: readonly DescribedStore[],
  usedBytes: (store: DescribedStore) => number,
): number | undefined {
  // Write Nodes keep their data in S3.
  const known = stores.filter(({ node, store }) => node.tiflashMode !== 'write' && store.capacityBytes > 0);
  const disks = new Map(known.map(({ disk, store }) => [disk, store.capacityBytes]));
  return shareOf(
    known.reduce((sum, store) => sum + usedBytes(store), 0),
    sum([...disks.values()]),
  );
}

/** Rounded, so that twice 50 % is not more than all. */
function shareOf(amount: number, capacity: number): number | undefined {
  return capacity > 0 ? Number((amount / capacity).toPrecision(12)) : undefined;
}

/** Whether the files say how much data there is, and how large the disks are. */
export function knowsFill({ cluster }: { readonly cluster: Description }): boolean {
  return (
    !cluster.data.isAssumed &&
    cluster.stores.every(({ node, store }) => node.role !== 'tikv' || store.capacityBytes > 0)
  );
}

/**
 * Bytes on the store's disk that are no store's data: what a dump shows of logs, reserved space and other files, or else
 * the parts of its neighbours. Stores on one disk get equal parts.
 */
export function otherBytesOf(cluster: Description, { node, store, disk }: DescribedStore): number {
  const { dumps, stores, neighbours } = cluster;
  if (!dumps.includes('store')) return cluster.data.isAssumed ? 0 : (neighbours.get(node.id)?.bytes ?? 0);
  const sharing = stores.filter((other) => other.disk === disk);
  const data = sharing.reduce((sum, other) => sum + other.store.usedBytes, 0);
  return Math.max(0, Math.round((store.capacityBytes - store.availableBytes - data) / sharing.length));
}
