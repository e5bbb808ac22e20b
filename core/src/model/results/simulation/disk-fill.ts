import type { SimulateResult } from '../results';
import type { SimulatedStore } from './store-result';

/**
 * Returns how full a store's disk is before or after a simulation, from 0 to 1. As in PD, all files on the disk count,
 * not only the store's data. If several stores share the disk, `diskBytes` has its total usage.
 */
export function diskFill(store: SimulatedStore, when: 'before' | 'after'): number {
  return (store.diskBytes?.[when] ?? store[when].usedBytes + (store.otherBytes ?? 0)) / store.capacityBytes;
}

/**
 * Returns false if the amount of data or the size of a disk is assumed, because it would then be misleading to say
 * how full the disks are. A result has `lowSpaceRatio` only if the amount of data is known.
 */
export function hasKnownDisks({
  lowSpaceRatio,
  stores,
}: Pick<SimulateResult, 'lowSpaceRatio' | 'stores'>): boolean {
  return lowSpaceRatio !== undefined && !stores.some(({ isCapacityAssumed }) => isCapacityAssumed);
}

/**
 * Returns true for TiFlash's Write Nodes and Compute Nodes. They keep their data in S3, so the amount of data does not
 * tell how full their disks are.
 */
export function isInS3({ role }: SimulatedStore): boolean {
  return role === 'tiflash-write' || role === 'tiflash-compute';
}
