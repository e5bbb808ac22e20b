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
  const capacity = sum([...disks.values()]);
  // Rounded, so that twice 50 % is not more than all.
  return capacity > 0
    ? Number((sum(known.map((store) => usedBytes(store))) / capacity).toPrecision(12))
    : undefined;
}

/** Whether the files say how much data there is, and how large the disks are. */
export function knowsFill({ cluster }: { readonly cluster: Description }): boolean {
  return (
    !cluster.data.isAssumed &&
    cluster.stores.every(({ node, store }) => node.role !== 'tikv' || store.capacityBytes > 0)
  );
}
