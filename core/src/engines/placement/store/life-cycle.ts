import type { Config } from '../model/config';
import type { Store } from '../model/store';
import type { PdProfile } from '../profile';
import { engineOf } from './label';
import { isUp } from './state';

export type RemovalRefusal =
  'unknown-store' | 'already-removed' | 'too-few-stores' | 'too-few-for-tiflash' | 'no-store-for-leaders';

/**
 * Returns the reason why PD refuses to remove a store, or undefined. `evictedStoreIds` are the stores whose leaders
 * are being evicted, and `computeNodes` counts TiFlash's Compute Nodes, which PD lists as stores too. Source:
 * server/cluster/cluster.go, checkReplicaBeforeOfflineStore.
 *
 * A TiKV needs enough other TiKV in every version. Where PD accepts fewer, the store never becomes empty. Not modelled:
 * PD skips the check for a store that is declared physically destroyed.
 */
export function removalRefusalOf(
  stores: readonly Store[],
  storeId: number,
  config: Config,
  profile: PdProfile,
  evictedStoreIds: ReadonlySet<number> = new Set(),
  computeNodes = 0,
): RemovalRefusal | undefined {
  const store = stores.find(({ id }) => id === storeId);
  if (store === undefined) return 'unknown-store';
  if (store.nodeState === 'Removed') return 'already-removed';
  if (store.nodeState === 'Removing') return undefined;
  const remaining = stores.filter((other) => other.id !== storeId && isUp(other));
  if (engineOf(store, profile) !== 'tikv')
    return refusesTiflashRemoval(remaining.length + computeNodes, config, profile)
      ? 'too-few-for-tiflash'
      : undefined;
  const remainingTikvs = remaining.filter((other) => engineOf(other, profile) === 'tikv');
  if (remainingTikvs.length < config.replication.maxReplicas) return 'too-few-stores';
  return remainingTikvs.every(({ id }) => evictedStoreIds.has(id)) ? 'no-store-for-leaders' : undefined;
}

/** Returns true if PD refuses to remove a TiFlash node. `remaining` counts the stores of all engines that are not leaving. */
export function refusesTiflashRemoval(remaining: number, config: Config, profile: PdProfile): boolean {
  return profile.removalCountsTiflash && remaining < config.replication.maxReplicas;
}
