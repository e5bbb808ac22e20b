/** Reads the store limits: how many peers per minute PD may add to a store, or remove from it. */
import type { Cluster } from '../../../input/cluster/cluster';
import { pdSetting } from './pd-config';

export type LimitKind = 'add-peer' | 'remove-peer';

/**
 * A function that returns a store's limit. It returns undefined if none is set, so that PD's default for TiKV or
 * TiFlash applies.
 */
export type StoreLimits = (storeId: number, kind: LimitKind) => number | undefined;

/** Reads `schedule.store-limit`, which has a row for each store: `{"1": {"add-peer": 15, "remove-peer": 15}}`. */
export function storeLimitsOf(cluster: Cluster): StoreLimits {
  return (storeId, kind) => {
    const text = pdSetting(cluster, `schedule.store-limit.${storeId}.${kind}`);
    const limit = Number(text);
    return text === undefined || !Number.isFinite(limit) ? undefined : limit;
  };
}
