import { mib } from '../../../base/units/factors';
import type { Store } from '../model/store';
import { minWeight } from './leader';

const maxScore = 1024 ** 3;

/**
 * Returns PD's region score, version 1, which is higher for a fuller store. While the store has room, the score is
 * the size of its Regions in MiB. When space is low, it is `maxScore` minus the free MiB. In between it is linear.
 * `deltaMib` is the size that running operators will add. Source: tikv/pd pkg/core/store.go, regionScoreV1.
 */
export function regionScoreV1(
  store: Store,
  highSpaceRatio: number,
  lowSpaceRatio: number,
  deltaMib: number,
): number {
  const available = store.availableBytes / mib;
  const used = store.usedBytes / mib;
  const capacity = store.capacityBytes / mib;
  const size = store.regionSizeMib + deltaMib;
  // The ratio of the Regions' logical size to the compressed bytes on disk.
  const amplification = store.regionSizeMib === 0 || used === 0 ? 1 : store.regionSizeMib / used;
  const ampleFreeMib = (1 - highSpaceRatio) * capacity;
  const scarceFreeMib = (1 - lowSpaceRatio) * capacity;
  const freeMib = available - deltaMib / amplification;
  const weight = Math.max(store.regionWeight, minWeight);
  if (freeMib >= ampleFreeMib) return size / weight;
  if (freeMib <= scarceFreeMib) return (maxScore - freeMib) / weight;
  const sizeAtAmple = (used + available - ampleFreeMib) * amplification;
  const sizeAtScarce = (used + available - scarceFreeMib) * amplification;
  const slope = (maxScore - scarceFreeMib - sizeAtAmple) / (sizeAtScarce - sizeAtAmple);
  return (slope * size + (sizeAtAmple - slope * sizeAtAmple)) / weight;
}
