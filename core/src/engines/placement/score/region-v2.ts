import { gib } from '../../../base/units/factors';
import { naturalLog } from '../natural-log';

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
  const otherFilesGib = capacity - available - used;
  const size = store.regionSizeMib + deltaMib < 0 ? store.regionSizeMib : store.regionSizeMib + deltaMib;
  // Estimate the free space after the delta. Like PD, ignore an estimate that is implausible.
  if (store.regionSizeMib !== 0) {
    let usedAfterDelta = used + (used * deltaMib) / store.regionSizeMib;
    if (!(usedAfterDelta > used * 0.5 && usedAfterDelta < used * 2)) usedAfterDelta = used;
    const availableAfterDelta = capacity - usedAfterDelta - otherFilesGib;
    if (availableAfterDelta > 0 && availableAfterDelta < capacity) available = availableAfterDelta;
  }
  const lowSpaceFloor = lowSpaceFloorBytes(store.capacityBytes, lowSpaceRatio) / gib;
  return scoreOf(size, capacity, available, lowSpaceFloor) / Math.max(store.regionWeight, 1e-6);
}

/** Returns the free bytes below which the score rises steeply. */
export function lowSpaceFloorBytes(capacityBytes: number, lowSpaceRatio: number): number {
  return Math.max(50 * gib, capacityBytes * (1 - lowSpaceRatio));
}

/** Evaluates PD's formula. `size` is in MiB, and the other arguments are in GiB. */
function scoreOf(size: number, capacity: number, available: number, lowSpaceFloor: number): number {
  // PD calls these three constants K, M and B.
  const base = 1;
  const slope = 256;
  const lowSpacePenalty = 1e10;
  if (available >= capacity || capacity < 1) return size;
  if (available > lowSpaceFloor) {
    const logFullness = naturalLog(capacity) - naturalLog(available - lowSpaceFloor + 1);
    return (base + (slope * logFullness) / (capacity - available + lowSpaceFloor - 1)) * size;
  }
  return (
    (base + (slope * naturalLog(capacity)) / capacity) * size +
    (lowSpacePenalty * (lowSpaceFloor - available)) / lowSpaceFloor
  );
}
