import type { LeaderPolicy } from '../model/config';
import type { Store } from '../model/store';

/** The lower bound of a weight, which avoids a division by zero. */
export const minWeight = 1e-6;

/**
 * Returns the score by which PD balances leaders: the store's number of leaders, or their size in MiB, divided by its
 * weight. `delta` is added to that number or size first, to account for running operators.
 */
export function leaderScore(store: Store, policy: LeaderPolicy, delta: number): number {
  const amount = policy === 'size' ? store.leaderSizeMib : store.leaderCount;
  return (amount + delta) / Math.max(store.leaderWeight, minWeight);
}
