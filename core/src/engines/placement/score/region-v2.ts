import { naturalLog } from '../natural-log';

const gib = 1024 ** 3;

/** The inputs of the score. PD keeps the size of Regions in MiB, and the other sizes in bytes. */
export interface StoreSpace {
  readonly capacityBytes: number;
  readonly availableBytes: number;
  readonly usedBytes: number;
  readonly regionSizeMib: number;
  readonly regionWeight: number;
}

/**
 * Returns PD's region score, version 2, the default of new clusters. It grows with the size of the store's Regions,
 * and steeply once the free space is below the low-space threshold. `deltaMib` is the amount that running operators
 * will add. Source: tikv/pd pkg/core/store.go, regionScoreV2.
 */
export function regionScoreV2(store: StoreSpace, lowSpaceRatio: number, deltaMib: number): number {
  const capacity = store.capacityBytes / gib;
  const used = store.usedBytes / gib;
  let available = store.availableBytes / gib;
  const other = capacity - available - used;
  const size = store.regionSizeMib + deltaMib < 0 ? store.regionSizeMib : store.regionSizeMib + deltaMib;
  if (store.regionSizeMib !== 0) {
    let usedThen = used + (used * deltaMib) / store.regionSizeMib;
    if (!(usedThen > used * 0.5 && usedThen < used * 2)) usedThen = used;
    const availableThen = capacity - usedThen - other;
    if (availableThen > 0 && availableThen < capacity) available = availableThen;
  }
  const floor = lowSpaceFloorBytes(store.capacityBytes, lowSpaceRatio) / gib;
  return scoreOf(size, capacity, available, floor) / Math.max(store.regionWeight, 1e-6);
}

/** Returns the free bytes below which the score rises steeply. */
export function lowSpaceFloorBytes(capacityBytes: number, lowSpaceRatio: number): number {
  return Math.max(50 * gib, capacityBytes * (1 - lowSpaceRatio));
}

function scoreOf(size: number, capacity: number, available: number, floor: number): number {
  const base = 1;
  const slope = 256;
  const steep = 1e10;
  if (available >= capacity || capacity < 1) return size;
  if (available > floor) {
    const fill = naturalLog(capacity) - naturalLog(available - floor + 1);
    return (base + (slope * fill) / (capacity - available + floor - 1)) * size;
  }
  return (base + (slope * naturalLog(capacity)) / capacity) * size + (steep * (floor - available)) / floor;
}
