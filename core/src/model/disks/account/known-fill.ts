import { sum } from '../../../base/collections/sum';
import type { Description } from '../../description/describe';
import type { DescribedStore } from '../../description/stores';

/**
 * Returns a function for the fraction of their disks that these stores fill, given the used bytes of each store. The
 * fraction is undefined if no disk size is known.
 */
export function fillOf(
  stores: readonly DescribedStore[],
): (usedBytes: (store: DescribedStore) => number) => number | undefined {
  // Write Nodes are left out, because they keep their data in S3.
  const storesWithKnownDisk = stores.filter(
    ({ node, store }) => node.tiflashMode !== 'write' && store.capacityBytes > 0,
  );
  const capacityByDisk = new Map(storesWithKnownDisk.map(({ disk, store }) => [disk, store.capacityBytes]));
  const capacity = sum([...capacityByDisk.values()]);
  // Round off the floating-point noise, so that 50 % plus 50 % does not exceed 100 %.
  return (usedBytes) =>
    capacity > 0 ? Math.round((sum(storesWithKnownDisk.map(usedBytes)) / capacity) * 1e12) / 1e12 : undefined;
}

/** Returns true if the files give both the amount of data and the sizes of TiKV's disks. */
export function knowsFill({ described }: { readonly described: Description }): boolean {
  return (
    !described.data.isAssumed &&
    described.stores.every(({ node, store }) => node.role !== 'tikv' || store.capacityBytes > 0)
  );
}
