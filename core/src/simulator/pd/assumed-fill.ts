/**
 * Handles clusters whose amount of data is unknown. Instead of claiming that data does not fit, answers give a fill
 * limit.
 */

import type { Description } from '../../model/description/describe';
import type { Moment } from './moment';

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
  before: readonly Moment[],
  after: readonly Moment[],
): number | undefined {
  if (!data.isAssumed) return undefined;
  const growth = before.map(({ usedBytes }, storeIndex) =>
    usedBytes === 0 ? 1 : (after[storeIndex]?.usedBytes ?? 0) / usedBytes,
  );
  const most = Math.max(1, ...growth);
  return most > 1.001 ? view.config.schedule.lowSpaceRatio / most : undefined;
}
