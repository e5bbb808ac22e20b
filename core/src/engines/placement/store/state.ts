/**
 * Derives whether a store is up, disconnected, full or slow, from its heartbeats and its `nodeState`, which is PD's
 * name for the stage of a store's life. Source: tikv/pd pkg/core/store.go.
 */
import { gib } from '../../../base/units/factors';
import type { Store, StoreLifeStage } from '../model/store';

/** A store without a heartbeat for longer than this is disconnected, and PD does not schedule to it. */
export const disconnectedAfterMs = 20_000;

/** A store or a cluster with fewer Regions than this counts as new. */
export const initialRegionCount = 100;

const newStoreMinFreeBytes = 8 * gib;
/** TiKV rates its own disk with a slow score from 1 (fast) to 100. */
const slowScoreThreshold = 80;

/** Returns the time since the store's last heartbeat, or infinity if it never sent one. */
export function downTimeMs(store: Store, nowMs: number): number {
  return store.lastHeartbeatMs === null ? Number.POSITIVE_INFINITY : nowMs - store.lastHeartbeatMs;
}

export function isDisconnected(store: Store, nowMs: number): boolean {
  return downTimeMs(store, nowMs) > disconnectedAfterMs;
}

/** Returns true if the store is neither being removed nor removed. Heartbeats do not matter here. */
export function isUp(store: Store): boolean {
  return store.nodeState === 'Preparing' || store.nodeState === 'Serving';
}

/** Returns the state name that older clients of PD see. */
export function legacyState(nodeState: StoreLifeStage): 'Up' | 'Offline' | 'Tombstone' {
  if (nodeState === 'Removing') return 'Offline';
  return nodeState === 'Removed' ? 'Tombstone' : 'Up';
}

/**
 * Returns true if a store is too full for new peers. Returns false for a new store with more than 8 GiB free, and for
 * a store that has not reported its capacity.
 */
export function isLowSpace(
  store: Pick<Store, 'regionCount' | 'availableBytes' | 'capacityBytes'>,
  lowSpaceRatio: number,
): boolean {
  const { regionCount, availableBytes, capacityBytes } = store;
  if (regionCount < initialRegionCount && availableBytes > newStoreMinFreeBytes) return false;
  return capacityBytes !== 0 && availableBytes / capacityBytes < 1 - lowSpaceRatio;
}

export function isSlow(store: Store): boolean {
  return store.evictedAsSlowTrend || store.slowScore >= slowScoreThreshold;
}
