/** Takes the leadership off a witness. Source: tikv/pd pkg/schedule/schedulers/transfer_witness_leader.go. */
import { excludedFilter } from '#core/engines/placement/filter/simple';
import { storeStateFilter } from '#core/engines/placement/filter/store-state';
import type { Operator } from '#core/engines/placement/model/operator';
import type { Region } from '#core/engines/placement/model/region';
import { transferToAny } from '#core/engines/placement/schedulers/evict-leader';
import { type Scheduling, unhealthyStores } from '#core/engines/placement/schedulers/scheduling';

const name = 'transfer-witness-leader-scheduler';
const batch = 3;
const state = storeStateFilter({ transferLeader: true });

/** For the Regions that were found with a witness that leads, in the order in which they were found. */
export function transferWitnessLeader(scheduling: Scheduling, found: readonly Region[]): readonly Operator[] {
  return found.slice(0, batch).flatMap((region) => {
    const filters = [excludedFilter(new Set(), unhealthyStores(region)), state];
    return transferToAny(scheduling, region, filters, name, 'witness-leader');
  });
}
