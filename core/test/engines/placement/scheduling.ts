import { type Choose, takeFirst } from '#core/engines/placement/choice';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import type { Region } from '#core/engines/placement/model/region';
import { Influence } from '#core/engines/placement/operator/influence';
import { RegionIndex } from '#core/engines/placement/schedulers/region-index';
import { allKeys, type SchedulerRound, searchAll } from '#core/engines/placement/schedulers/scheduling';

/** What a scheduler is given at the start of a round, with nothing under way. */
export function scheduling(
  view: ClusterView,
  regions: readonly Region[],
  choose: Choose = takeFirst,
): SchedulerRound {
  const index = new RegionIndex(regions);
  return {
    view,
    regions: index,
    choose,
    search: searchAll,
    influence: new Influence(),
    averageRegionSizeMib: index.averageSizeMib,
    ranges: allKeys,
  };
}
