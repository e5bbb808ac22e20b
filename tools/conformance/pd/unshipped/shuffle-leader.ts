/** Moves leaders at random, for tests of a cluster. Source: tikv/pd pkg/schedule/schedulers/shuffle_leader.go. */
import { regionDownFilter, regionPendingFilter } from '#core/engines/placement/filter/region-filter';
import { specialUseFilter } from '#core/engines/placement/filter/simple';
import { selectStores } from '#core/engines/placement/filter/store-filter';
import { storeStateFilter } from '#core/engines/placement/filter/store-state';
import type { Operator } from '#core/engines/placement/model/operator';
import { createTransferLeader } from '#core/engines/placement/operator/build';
import { regionsOn, type Scheduling } from '#core/engines/placement/schedulers/scheduling';

const name = 'shuffle-leader-scheduler';
const filters = [storeStateFilter({ transferLeader: true }), specialUseFilter()];

/** One leader to a store that is drawn first. */
export function shuffleLeader(scheduling: Scheduling): readonly Operator[] {
  const { view, choose } = scheduling;
  const target = choose(selectStores(view, view.stores, filters, 'target', name));
  if (target === undefined) return [];
  const region = choose(
    regionsOn(scheduling, target.id, 'follower', [regionPendingFilter, regionDownFilter]),
  );
  if (region === undefined) return [];
  const result = createTransferLeader({ view, region, description: name, kinds: ['admin'] }, target.id);
  return result.ok ? [{ ...result.operator, priority: 'low' }] : [];
}
