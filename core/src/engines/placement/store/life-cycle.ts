import type { Config } from '../model/config';
import type { Store } from '../model/store';
import type { Profile } from '../profile';
import { engineOf } from './label';
import { isUp } from './state';

export type RemovalRefusal = 'unknown-store' | 'already-removed' | 'too-few-stores' | 'no-store-for-leaders';

/**
 * Returns the reason why PD refuses to remove a store, or undefined. `evictedStoreIds` are the stores whose leaders
 * are being evicted. PD checks that enough stores remain only when a TiKV is removed. Not modelled: PD skips that
 * check for a store that is declared physically destroyed.
 */
export function removalRefusalOf(
  stores: readonly Store[],
  storeId: number,
  config: Config,
  profile: Profile,
  evictedStoreIds: ReadonlySet<number> = new Set(),
): RemovalRefusal | undefined {
  const store = stores.find(({ id }) => id === storeId);
  if (store === undefined) return 'unknown-store';
  if (store.nodeState === 'Removed') return 'already-removed';
  if (engineOf(store, profile) !== 'tikv' || store.nodeState === 'Removing') return undefined;
  const remainingTikvs = stores.filter(
    (other) => other.id !== storeId && isUp(other) && engineOf(other, profile) === 'tikv',
  );
  if (remainingTikvs.length < config.replication.maxReplicas) return 'too-few-stores';
  return remainingTikvs.every(({ id }) => evictedStoreIds.has(id)) ? 'no-store-for-leaders' : undefined;
}
