/** Lists the fields of a store that symptoms and causes read, and the figures by which stores are compared. */

import { mib } from '../../../base/units/factors';
import type { Store } from '../../../engines/placement/model/store';
import type { RunningStore } from '../../../input/cluster/running';
import { usedShare } from '../../diagnosis/store-state';

interface FieldRow {
  /** Its name in the output of `pd-ctl store`. */
  readonly key: string;
  readonly read: (store: RunningStore) => unknown;
  /** Which stores must show it: only the odd one, or those that are leaving. By default, all that are up. */
  readonly of?: 'suspect' | 'leaving';
  /** Set if TIKV_STORE_STATUS has no such column. */
  readonly isOnlyInPd?: true;
}

const rows = {
  nodeState: { key: 'state_name', read: ({ state }) => state },
  labels: { key: 'labels', read: ({ labels }) => labels },
  leaderCount: { key: 'leader_count', read: ({ leaders }) => leaders },
  regionCount: { key: 'region_count', read: ({ regions }) => regions },
  leaderSizeMib: { key: 'leader_size', read: ({ status }) => status.leaderSizeMib },
  regionSizeMib: { key: 'region_size', read: ({ status }) => status.regionSizeMib },
  leaderWeight: { key: 'leader_weight', read: ({ status }) => status.leaderWeight },
  regionWeight: { key: 'region_weight', read: ({ status }) => status.regionWeight },
  capacityBytes: { key: 'capacity', read: ({ capacityBytes }) => capacityBytes },
  availableBytes: { key: 'available', read: ({ availableBytes }) => availableBytes },
  usedBytes: { key: 'used_size', read: ({ usedBytes }) => usedBytes, isOnlyInPd: true },
  lastHeartbeatMs: { key: 'last_heartbeat_ts', read: ({ status }) => status.heartbeatMs, of: 'leaving' },
  uptimeMs: { key: 'uptime', read: ({ status }) => status.uptimeMs, of: 'suspect' },
  slowScore: { key: 'slow_score', read: ({ status }) => status.slowScore, of: 'suspect', isOnlyInPd: true },
  isBusy: { key: 'is_busy', read: ({ status }) => status.isBusy, isOnlyInPd: true },
  pendingPeerCount: {
    key: 'pending_peer_count',
    read: ({ status }) => status.pendingPeers,
    isOnlyInPd: true,
  },
} satisfies Partial<Record<keyof FullStore, FieldRow>>;

export type StoreField = keyof typeof rows;
export const fieldRows: Readonly<Record<StoreField, FieldRow>> = rows;

/** A store with defaults for the fields that the input lacks. Symptoms and causes get only `StoreWith`. */
export type FullStore = Store & { readonly uptimeMs: number };

/** A store of which only these fields can be read. */
export type StoreWith<F extends StoreField> = Pick<FullStore, F> & { readonly id: number };

/** Returns the names that `pd-ctl store` has for these fields. */
export function keysOf(fields: readonly StoreField[]): string {
  return [...new Set(fields)].map((field) => fieldRows[field].key).join(', ');
}

export const figures = {
  leaders: (store: StoreWith<'leaderCount'>) => store.leaderCount,
  regions: (store: StoreWith<'regionCount'>) => store.regionCount,
  size: (store: StoreWith<'regionSizeMib'>) => store.regionSizeMib,
  fill: (store: StoreWith<'capacityBytes' | 'availableBytes'>) => usedShare(store) ?? 0,
  capacity: (store: StoreWith<'capacityBytes'>) => store.capacityBytes,
  /** The size of its Regions for each byte of its disk. */
  density: (store: StoreWith<'regionSizeMib' | 'capacityBytes'>) =>
    (store.regionSizeMib * mib) / (store.capacityBytes || 1),
  /** The used space for each byte of its Regions. */
  compressed: (store: StoreWith<'usedBytes' | 'regionSizeMib'>) =>
    store.usedBytes / (store.regionSizeMib * mib || 1),
};
