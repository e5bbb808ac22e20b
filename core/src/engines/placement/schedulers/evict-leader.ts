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
import { followerStores, regionsOn, type Scheduling } from './scheduling';

const name = 'evict-leader-scheduler';
const state = storeStateFilter({ transferLeader: true });

/** The default number of operators in one round. */
export const evictLeaderBatch = 3;

/** The key ranges whose leaders are evicted, by store id. */
export type EvictedStores = ReadonlyMap<number, readonly KeyRange[]>;

/** Returns urgent leader transfers, each for a different Region and with all acceptable targets. */
export function evictLeader(
  scheduling: Scheduling,
  stores: EvictedStores,
  batch: number,
): readonly Operator[] {
  const made = new Map<number, Operator>();
  for (let round = 0; round < batch && made.size <= batch; round++) {
    const once = [...stores].flatMap(([storeId, ranges]) => evictOnce({ ...scheduling, ranges }, storeId));
    if (once.length === 0) break;
    for (const operator of once) if (!made.has(operator.regionId)) made.set(operator.regionId, operator);
  }
  return [...made.values()];
}

function evictOnce(scheduling: Scheduling, storeId: number): readonly Operator[] {
  const healthy = regionsOn(scheduling, storeId, 'leader', [regionPendingFilter, regionDownFilter]);
  const isHealthy = healthy.length > 0;
  const region = scheduling.choose(isHealthy ? healthy : regionsOn(scheduling, storeId, 'leader', []));
  if (region === undefined) return [];
  const { view, choose } = scheduling;
  const excluded = isHealthy ? [] : [excludedFilter(new Set(), unhealthyStores(region))];
  const targets = selectStores(view, followerStores(view, region), [...excluded, state], 'target', name);
  const target = choose(targets);
  if (target === undefined) return [];
  // List all targets, for versions of TiKV that choose one themselves.
  const all = targets.map(({ id }) => id);
  const result = createTransferLeader({ view, region, description: name, kinds: ['leader'] }, target.id, all);
  return result.ok ? [{ ...result.operator, priority: 'urgent' }] : [];
}
