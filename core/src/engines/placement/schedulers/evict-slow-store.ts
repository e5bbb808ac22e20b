/**
 * Evicts the leaders of one store with a slow disk until it has been fast for a while. Source: tikv/pd
 * pkg/schedule/schedulers/evict_slow_store.go. Slow networks (`enable-network-slow-store`, off by default) are not
 * modelled.
 */
import type { ClusterView } from '../model/cluster-view';
import { isSlow, isUp } from '../store/state';
import { evictLeaderBatch } from './evict-leader';

const evictScore = 100;
const recoverScore = 1;

export interface EvictSlowStoreConfig {
  /**
   * How long the store must stay fast before its release. PD raised it from ten minutes in 2025; old versions do not
   * wait.
   */
  readonly recoveryMs: number;
  readonly batch: number;
}

export const defaultEvictSlowStore: EvictSlowStoreConfig = { recoveryMs: 1_800_000, batch: evictLeaderBatch };

export interface EvictSlowStoreState {
  /** The store that is marked as evicted. Other schedulers send no leaders to it. */
  readonly evicted: number | null;
  /** The time of the last change: the eviction, a recovery or a relapse. */
  readonly sinceMs: number;
  /** True if the store was fast at the last check. PD does not reset this flag when it releases a store. */
  readonly isRecovered: boolean;
}

export const firstEvictSlowStore: EvictSlowStoreState = { evicted: null, sinceMs: 0, isRecovered: false };

export type SlowStoreReason =
  | 'none'
  | 'too-many'
  | 'not-slow-enough'
  | 'captured'
  | 'slow'
  | 'recovering'
  | 'recovered'
  | 'removed';

export interface EvictSlowStoreStep {
  readonly state: EvictSlowStoreState;
  readonly reason: SlowStoreReason;
}

export function stepEvictSlowStore(
  state: EvictSlowStoreState,
  view: ClusterView,
  config = defaultEvictSlowStore,
): EvictSlowStoreStep {
  return state.evicted === null ? captureSlowStore(state, view) : watch(state, state.evicted, view, config);
}

/** Evicts a store if it is the only slow one and its score has reached 100. Several slow stores suggest another cause. */
export function captureSlowStore(
  state: EvictSlowStoreState,
  view: Pick<ClusterView, 'stores' | 'nowMs'>,
): EvictSlowStoreStep {
  const slow = view.stores.filter((store) => isUp(store) && isSlow(store));
  const [store] = slow;
  if (store === undefined) return { state, reason: 'none' };
  if (slow.length > 1) return { state, reason: 'too-many' };
  if (store.slowScore < evictScore) return { state, reason: 'not-slow-enough' };
  return { state: { ...state, evicted: store.id, sinceMs: view.nowMs }, reason: 'captured' };
}

function watch(
  state: EvictSlowStoreState,
  storeId: number,
  view: ClusterView,
  { recoveryMs }: EvictSlowStoreConfig,
): EvictSlowStoreStep {
  const store = view.store(storeId);
  const released = { ...state, evicted: null, sinceMs: 0 };
  if (store === undefined || store.nodeState === 'Removed') return { state: released, reason: 'removed' };
  const isRecovered = store.slowScore <= recoverScore;
  const next = isRecovered === state.isRecovered ? state : { ...state, isRecovered, sinceMs: view.nowMs };
  if (!isRecovered) return { state: next, reason: 'slow' };
  if (view.nowMs - next.sinceMs < recoveryMs) return { state: next, reason: 'recovering' };
  return { state: { ...released, isRecovered }, reason: 'recovered' };
}
