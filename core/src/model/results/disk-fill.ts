import type { SimulateResult } from './results';
import type { SimulatedStore } from './simulation/store-result';

/**
 * Returns how full a store's disk is before or after a simulation, from 0 to 1. Files that are not the store's data
 * count too, as they do for PD. `diskBytes` is set only if several stores share the disk, and holds the used bytes of
 * the whole disk.
 */
export function diskFill(store: SimulatedStore, when: 'before' | 'after'): number {
  return (store.diskBytes?.[when] ?? store[when].usedBytes + (store.otherBytes ?? 0)) / store.capacityBytes;
}

/**
 * Returns false if the amount of data or the size of a disk is assumed, because it would then be misleading to say
 * how full the disks are. A result has `lowSpaceRatio` only if the amount of data is known.
 */
export function hasKnownDisks({ lowSpaceRatio, stores }: SimulateResult): boolean {
  return lowSpaceRatio !== undefined && !stores.some(({ isCapacityAssumed }) => isCapacityAssumed);
}

/**
 * Returns true for TiFlash's Write Nodes and Compute Nodes. Their data is in S3, so its size says nothing about their
 * disks.
 */
export function isInS3({ role }: SimulatedStore): boolean {
  return role === 'tiflash-write' || role === 'tiflash-compute';
}
