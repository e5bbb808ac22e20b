/** The store that PD's evict-slow-store keeps free of leaders. */
import type { Store } from '../../../engines/placement/model/store';
import {
  captureSlowStore,
  firstEvictSlowStore,
} from '../../../engines/placement/schedulers/evict-slow-store';
import type { RunningScheduler } from './schedulers';

/** As the scheduler's own settings say; where no dump has them, the store that it would choose now. */
export function evictedAsSlow(
  stores: readonly Store[],
  nowMs: number,
  schedulers: readonly RunningScheduler[],
): ReadonlySet<number> {
  const scheduler = schedulers.find(({ type }) => type === 'evict-slow-store');
  if (scheduler === undefined) return new Set();
  if (scheduler.storeIds.length > 0) return new Set(scheduler.storeIds);
  const { evicted } = captureSlowStore(firstEvictSlowStore, { stores, nowMs }).state;
  return new Set(evicted === null ? [] : [evicted]);
}
