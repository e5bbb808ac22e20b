/**
 * Handles clusters whose amount of data is unknown. An answer cannot claim that such data does not fit. It says
 * instead how full the disks may be at the start. A disk's fill is the fraction of it that is used.
 */

import type { Description } from '../../model/description/describe';
import type { StoreFigures } from './store-figures';

/** Returns the cluster with PD's low-space limit lifted if the amount of data is only assumed. */
export function withoutLowSpaceLimit(cluster: Description): Description {
  const { data, view } = cluster;
  if (!data.isAssumed) return cluster;
  const schedule = { ...view.config.schedule, lowSpaceRatio: 1 };
  return { ...cluster, view: { ...view, config: { ...view.config, schedule } } };
}

/**
 * Returns the highest initial fill at which no disk ends above the low-space threshold, assuming that all disks grow
 * in proportion to the data. Returns undefined if the amount of data is known or no disk grows. `before` and `after`
 * are indexed by store.
 */
export function highestSafeFill(
  { data, view }: Description,
  before: readonly StoreFigures[],
  after: readonly StoreFigures[],
): number | undefined {
  if (!data.isAssumed) return undefined;
  const growthFactors = before.map(({ usedBytes }, storeIndex) =>
    usedBytes === 0 ? 1 : (after[storeIndex]?.usedBytes ?? 0) / usedBytes,
  );
  const maxGrowth = Math.max(1, ...growthFactors);
  return maxGrowth > 1.001 ? view.config.schedule.lowSpaceRatio / maxGrowth : undefined;
}
