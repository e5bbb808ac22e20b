/**
 * Moves all leaders off a store, for example before a restart. While it runs, PD sends no leaders to that store.
 * Source: tikv/pd pkg/schedule/schedulers/evict_leader.go.
 */

import { regionDownFilter, regionPendingFilter } from '../filter/region-filter';
import { excludedFilter } from '../filter/simple';
import { selectStores } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { Operator } from '../model/operator';
import { unhealthyStores } from '../model/region';
import { createTransferLeader } from '../operator/build';
import type { KeyRange } from '../ranges';
import { followerStores, regionsOn, type SchedulerRound } from './scheduling';

const schedulerName = 'evict-leader-scheduler';
const stateFilter = storeStateFilter({ transferLeader: true });

/** The default number of operators in one round. */
export const evictLeaderBatch = 3;

/** The key ranges whose leaders are evicted, by store id. */
export type EvictedStores = ReadonlyMap<number, readonly KeyRange[]>;

/**
 * Returns urgent leader transfers, each for a different Region. It makes up to `batch` passes over the stores, and
 * each pass tries one Region of each store.
 */
export function evictLeader(
  scheduling: SchedulerRound,
  stores: EvictedStores,
  batch: number,
): readonly Operator[] {
  const operatorsByRegion = new Map<number, Operator>();
  for (let pass = 0; pass < batch && operatorsByRegion.size <= batch; pass++) {
    const passOperators = [...stores].flatMap(([storeId, ranges]) =>
      evictOnce({ ...scheduling, ranges }, storeId),
    );
    if (passOperators.length === 0) break;
    for (const operator of passOperators)
      if (!operatorsByRegion.has(operator.regionId)) operatorsByRegion.set(operator.regionId, operator);
  }
  return [...operatorsByRegion.values()];
}

/** Returns the transfer of one leader off the store, or an empty list. It prefers a Region without pending or down peers. */
function evictOnce(scheduling: SchedulerRound, storeId: number): readonly Operator[] {
  const healthyRegions = regionsOn(scheduling, storeId, 'leader', [regionPendingFilter, regionDownFilter]);
  const hasHealthyRegion = healthyRegions.length > 0;
  const region = scheduling.choose(
    hasHealthyRegion ? healthyRegions : regionsOn(scheduling, storeId, 'leader', []),
  );
  if (region === undefined) return [];
  const { view, choose } = scheduling;
  const unhealthyPeerFilters = hasHealthyRegion ? [] : [excludedFilter(new Set(), unhealthyStores(region))];
  const targets = selectStores(
    view,
    followerStores(view, region),
    [...unhealthyPeerFilters, stateFilter],
    'target',
    schedulerName,
  );
  const target = choose(targets);
  if (target === undefined) return [];
  // The operator also lists all possible targets, because some versions of TiKV choose the new leader themselves.
  const targetIds = targets.map(({ id }) => id);
  const result = createTransferLeader(
    { view, region, description: schedulerName, kinds: ['leader'] },
    target.id,
    targetIds,
  );
  return result.ok ? [{ ...result.operator, priority: 'urgent' }] : [];
}
