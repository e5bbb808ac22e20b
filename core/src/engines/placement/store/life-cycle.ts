import type { Config } from '../model/config';
import type { Store } from '../model/store';
import type { Profile } from '../profile';
import { engineOf } from './label';
import { isUp } from './state';

export type RemovalRefusal = 'unknown-store' | 'already-removed' | 'too-few-stores' | 'no-store-for-leaders';

/**
 * Why PD refuses to take a store out. `evicting` are the stores whose leaders are being evicted. A store that is
 * physically destroyed goes whatever is left, and so does one that is not TiKV.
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
