import type { Config } from '../model/config';
import type { Store } from '../model/store';
import type { Profile } from '../profile';
import { engineOf } from './label';
import { isUp } from './state';

export type RemovalRefusal = 'unknown-store' | 'already-removed' | 'too-few-stores' | 'no-store-for-leaders';

/**
 * Returns the reason why PD refuses to remove a store, or undefined. `evicting` holds the stores whose leaders are
 * being evicted. PD skips the checks of the remaining stores if the store is not a TiKV, or is physically destroyed
 * (not modelled here).
 */
export function refusesRemoval(
  stores: readonly Store[],
  storeId: number,
  config: Config,
  profile: Profile,
  evicting: ReadonlySet<number> = new Set(),
): RemovalRefusal | undefined {
  const store = stores.find(({ id }) => id === storeId);
  if (store === undefined) return 'unknown-store';
  if (store.nodeState === 'Removed') return 'already-removed';
  if (engineOf(store, profile) !== 'tikv' || store.nodeState === 'Removing') return undefined;
  const left = stores.filter(
    (other) => other.id !== storeId && isUp(other) && engineOf(other, profile) === 'tikv',
  );
  if (left.length < config.replication.maxReplicas) return 'too-few-stores';
  return left.every(({ id }) => evicting.has(id)) ? 'no-store-for-leaders' : undefined;
}
