/** How many peers a minute PD gives a store, and takes from it. */
import type { Cluster } from '../../../input/cluster/cluster';
import { pdSetting } from './pd-config';

export type LimitKind = 'add-peer' | 'remove-peer';

/** Undefined where nothing is set: then PD's default for the engine holds. */
export type StoreLimits = (storeId: number, kind: LimitKind) => number | undefined;

/** `schedule.store-limit` has a row for each store: `{"1": {"add-peer": 15, "remove-peer": 15}}`. */
export function storeLimitsOf(cluster: Cluster): StoreLimits {
  return (storeId, kind) => {
    const text = pdSetting(cluster, `schedule.store-limit.${storeId}.${kind}`);
    const limit = Number(text);
    return text === undefined || !Number.isFinite(limit) ? undefined : limit;
  };
}
