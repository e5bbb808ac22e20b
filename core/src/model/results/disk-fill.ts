import type { SimulateResult } from './results';
import type { SimulatedStore } from './simulation/store-result';

/** How full the store's disk is, 0..1. Other files count, as they do for PD. */
export function diskFill(store: SimulatedStore, when: 'before' | 'after'): number {
  return (store.diskBytes?.[when] ?? store[when].usedBytes + (store.otherBytes ?? 0)) / store.capacityBytes;
}

/** False where the amount of data or the size of a disk is assumed: a fill would pretend to know them. */
export function hasKnownDisks({ lowSpaceRatio, stores }: SimulateResult): boolean {
  return lowSpaceRatio !== undefined && !stores.some(({ isCapacityAssumed }) => isCapacityAssumed);
}

/** Write and Compute Nodes keep their data in S3, so it says nothing of their disks. */
export function isInS3({ role }: SimulatedStore): boolean {
  return role === 'tiflash-write' || role === 'tiflash-compute';
}
