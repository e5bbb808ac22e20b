import type { SimulateResult } from './results';
import type { SimulatedStore } from './simulation/store-result';

/** Returns how full a store's disk is, from 0 to 1. Other files count, as they do for PD. */
export function diskFill(store: SimulatedStore, when: 'before' | 'after'): number {
  return (store.diskBytes?.[when] ?? store[when].usedBytes + (store.otherBytes ?? 0)) / store.capacityBytes;
}

/** Returns false if the amount of data or the size of a disk is assumed, because a fill would then be misleading. */
export function hasKnownDisks({ lowSpaceRatio, stores }: SimulateResult): boolean {
  return lowSpaceRatio !== undefined && !stores.some(({ isCapacityAssumed }) => isCapacityAssumed);
}

/** Returns true for Write and Compute Nodes. Their data is in S3, so its size says nothing about their disks. */
export function isInS3({ role }: SimulatedStore): boolean {
  return role === 'tiflash-write' || role === 'tiflash-compute';
}
