/** Derives a store's condition from its heartbeat and node state. Source: tikv/pd pkg/core/store.go. */
import type { NodeState, Store } from '../model/store';

/** A store without a heartbeat for longer than this is disconnected, and PD does not schedule to it. */
export const disconnectedAfterMs = 20_000;

const gib = 1024 ** 3;

/** A store or a cluster with fewer Regions than this counts as new. */
export const initialRegionCount = 100;

const initialMinBytes = 8 * gib;
const slowScoreThreshold = 80;

/** Returns the time since the store's last heartbeat, or infinity if it never sent one. */
export function downTimeMs(store: Store, nowMs: number): number {
  return store.lastHeartbeatMs === null ? Number.POSITIVE_INFINITY : nowMs - store.lastHeartbeatMs;
}

export function isDisconnected(store: Store, nowMs: number): boolean {
  return downTimeMs(store, nowMs) > disconnectedAfterMs;
}

/** Returns true if the store is in service. PD treats a preparing store like a serving one. */
export function isUp(store: Store): boolean {
  return store.nodeState === 'Preparing' || store.nodeState === 'Serving';
}

/** Returns the state name that older clients see. */
export function legacyState(nodeState: NodeState): 'Up' | 'Offline' | 'Tombstone' {
  if (nodeState === 'Removing') return 'Offline';
  return nodeState === 'Removed' ? 'Tombstone' : 'Up';
}

/** Returns true if a store is too full for new peers. False for a new store with over 8 GiB free, or without statistics. */
export function isLowSpace(store: Store, lowSpaceRatio: number): boolean {
  const { regionCount, availableBytes, capacityBytes } = store;
  if (regionCount < initialRegionCount && availableBytes > initialMinBytes) return false;
  return capacityBytes !== 0 && availableBytes / capacityBytes < 1 - lowSpaceRatio;
}

export function isSlow(store: Store): boolean {
  return store.evictedAsSlowTrend || store.slowScore >= slowScoreThreshold;
}
