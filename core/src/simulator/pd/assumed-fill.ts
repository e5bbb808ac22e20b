/**
 * Handles clusters whose amount of data is unknown. An answer cannot claim that such data does not fit. It says
 * instead how full the disks may be at the start. A disk's fill is the fraction of it that is used.
 */

import { assumedDiskBytes, type Data } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import type { StoreFigures } from './store-figures';

/**
 * Returns smaller amounts to try in turn, if the assumed one finds no room. That can happen if more than a machine or a
 * zone goes away. The list is empty if the amount or the fill is known.
 */
export function smallerAmounts({ data, demand: { subject } }: Description): Data[] {
  const { assumedFill } = data;
  if (assumedFill === undefined || statedFillOf(subject) !== undefined) return [];
  return [2, 4, 16, 256].map((divisor) => {
    const regions = data.hasFixedRegions ? data.regions : Math.ceil(data.regions / divisor);
    const copyBytes = (data.regions * data.copyBytes) / divisor / regions;
    return { ...data, regions, copyBytes, assumedFill: assumedFill / divisor, isLowered: true };
  });
}

/**
 * Returns the highest initial fill at which no disk ends above the low-space threshold, assuming that all disks grow
 * in proportion to the data. Returns undefined if the amount of data or the fill is known, or if no disk grows.
 * `before` and `after` are indexed by store.
 */
export function highestSafeFill(
  described: Description,
  before: readonly StoreFigures[],
  after: readonly StoreFigures[],
): number | undefined {
  if (!described.data.isAssumed || statedFillOf(described.demand.subject) !== undefined) return undefined;
  const growthFactors = before.map(({ usedBytes }, storeIndex) =>
    usedBytes === 0 ? 1 : (after[storeIndex]?.usedBytes ?? 0) / usedBytes,
  );
  const maxGrowth = Math.max(1, ...growthFactors);
  return maxGrowth > 1.001 ? diskLimitsOf(described).lowSpace / maxGrowth : undefined;
}

/** Returns the bytes of a TiKV's unknown disk, if the data was assumed to fit such a disk. PD then keeps its limit on it. */
export function assumedCapacityOf(
  { data }: Description,
  { node, store }: DescribedStore,
): number | undefined {
  return data.isAssumed && node.role === 'tikv' && store.capacityBytes === 0 ? assumedDiskBytes : undefined;
}
