/**
 * Keeps the counts that PD uses to scatter a group of Regions, such as those of one table: how many peers and leaders
 * each store has received so far.
 */

import { noSpecialEngine } from '../filter/simple';
import { matchesConstraint } from '../label-constraint';
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import { engineKey, labelValue } from '../store/label';

export interface GroupCounts {
  /** The peer counts by engine (the empty string for TiKV), and then by store id. */
  readonly peers: ReadonlyMap<string, ReadonlyMap<number, number>>;
  readonly leaders: ReadonlyMap<number, number>;
}

export const noCounts: GroupCounts = { peers: new Map(), leaders: new Map() };

/** Returns the counts with one more Region, which has its peers on `storeIds` and its leader on `leaderStoreId`. */
export function withRegion(
  counts: GroupCounts,
  view: ClusterView,
  storeIds: readonly number[],
  leaderStoreId: number,
): GroupCounts {
  const peers = new Map(counts.peers);
  for (const storeId of storeIds) {
    const store = view.store(storeId);
    if (store === undefined) continue;
    const engine = engineGroupOf(store);
    peers.set(engine, incremented(peers.get(engine), storeId));
  }
  return { peers, leaders: incremented(counts.leaders, leaderStoreId) };
}

/** Returns the store's engine, or the empty string for TiKV. A peer is scattered only among the stores of its own engine. */
export function engineGroupOf(store: Store | undefined): string {
  return store === undefined || matchesConstraint(store, noSpecialEngine) ? '' : labelValue(store, engineKey);
}

function incremented(
  counts: ReadonlyMap<number, number> | undefined,
  key: number,
): ReadonlyMap<number, number> {
  return new Map(counts).set(key, (counts?.get(key) ?? 0) + 1);
}
