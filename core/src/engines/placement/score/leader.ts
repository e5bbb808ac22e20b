import type { LeaderPolicy } from '../model/config';
import type { Store } from '../model/store';

/** The lower bound of a weight, which avoids a division by zero. */
export const minWeight = 1e-6;

/** Returns a store's weighted leader count or size in MiB. `delta` is the amount that running operators will add. */
export function leaderScore(store: Store, policy: LeaderPolicy, delta: number): number {
  const amount = policy === 'size' ? store.leaderSizeMib : store.leaderCount;
  return (amount + delta) / Math.max(store.leaderWeight, minWeight);
}
