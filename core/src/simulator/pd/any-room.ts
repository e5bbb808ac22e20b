/** Where nothing tells the amount of data, nobody can say that it does not fit: an answer says how full disks may be. */

import type { Description } from '../../model/description/describe';
import type { Moment } from './moment';

/** The same cluster, in which no disk is low on space if the amount of data is only assumed. */
export function withAnyRoom(cluster: Description): Description {
  const { data, view } = cluster;
  if (!data.isAssumed) return cluster;
  const schedule = { ...view.config.schedule, lowSpaceRatio: 1 };
  return { ...cluster, view: { ...view, config: { ...view.config, schedule } } };
}

/**
 * How full all disks may be so that none passes the low-space line: with more data all of them grow alike. Nothing where
 * the amount of data is known, or no disk grows. Moments go by the places of the stores.
 */
export function roomUpTo(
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
