/**
 * Evicts the leaders of one store with a slow disk until it has been fast for a while. Source: tikv/pd
 * pkg/schedule/schedulers/evict_slow_store.go. Slow networks (`enable-network-slow-store`, off by default) are not
 * modelled.
 */
import type { ClusterView } from '../model/cluster-view';
import { isSlow, isUp } from '../store/state';
import { evictLeaderBatch } from './evict-leader';

/**
 * TiKV rates its own disk with a slow score from 1 (fast) to 100. PD evicts a store at `evictScore`, and counts it as
 * fast again at `recoverScore`.
 */
const evictScore = 100;
const recoverScore = 1;

export interface EvictSlowStoreConfig {
  /**
   * How long the store must stay fast before it may lead again. The default was 10 minutes up to v8.5.2
   * (tikv/pd#9328).
   */
  readonly recoveryMs: number;
  /** The number of leader transfers in one round. */
  readonly batch: number;
}

export const defaultEvictSlowStore: EvictSlowStoreConfig = { recoveryMs: 1_800_000, batch: evictLeaderBatch };

export interface EvictSlowStoreState {
  /** The id of the evicted store, or null if there is none. Other schedulers send no leaders to it. */
  readonly evicted: number | null;
  /** The time of the last change: the eviction, a recovery or a relapse. */
  readonly sinceMs: number;
  /** True if the store was fast at the last check. PD does not reset this flag when it releases a store. */
  readonly isRecovered: boolean;
}

export const initialEvictSlowStoreState: EvictSlowStoreState = {
  evicted: null,
  sinceMs: 0,
  isRecovered: false,
};

/**
 * What a check found. `none`, `too-many` and `not-slow-enough` say why no store is evicted. `captured` is PD's term
 * for the start of an eviction. With `slow` and `recovering` the eviction goes on, and `recovered` and `removed` end
 * it.
 */
export type SlowStoreReason =
  'none' | 'too-many' | 'not-slow-enough' | 'captured' | 'slow' | 'recovering' | 'recovered' | 'removed';

export interface EvictSlowStoreStep {
  readonly state: EvictSlowStoreState;
  readonly reason: SlowStoreReason;
}

export function stepEvictSlowStore(
  state: EvictSlowStoreState,
  view: ClusterView,
  config = defaultEvictSlowStore,
): EvictSlowStoreStep {
  return state.evicted === null
    ? captureSlowStore(state, view)
    : checkEvictedStore(state, state.evicted, view, config);
}

/**
 * Evicts a store if it is the only slow one and its score has reached `evictScore`. If several stores are slow, none
 * is evicted, because that suggests a cause other than one disk.
 */
export function captureSlowStore(
  state: EvictSlowStoreState,
  view: Pick<ClusterView, 'stores' | 'nowMs'>,
): EvictSlowStoreStep {
  const slowStores = view.stores.filter((store) => isUp(store) && isSlow(store));
  const [store] = slowStores;
  if (store === undefined) return { state, reason: 'none' };
  if (slowStores.length > 1) return { state, reason: 'too-many' };
  if (store.slowScore < evictScore) return { state, reason: 'not-slow-enough' };
  return { state: { ...state, evicted: store.id, sinceMs: view.nowMs }, reason: 'captured' };
}

function checkEvictedStore(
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
