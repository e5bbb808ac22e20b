/** Counts the peers and leaders of a scatter group that each store has received. */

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

/** Returns the counts with one more Region. */
export function withRegion(
  counts: GroupCounts,
  view: ClusterView,
  stores: readonly number[],
  leader: number,
): GroupCounts {
  const peers = new Map(counts.peers);
  for (const storeId of stores) {
    const store = view.store(storeId);
    if (store === undefined) continue;
    const engine = engineGroupOf(store);
    peers.set(engine, oneMore(peers.get(engine), storeId));
  }
  return { peers, leaders: oneMore(counts.leaders, leader) };
}

/** Returns the engine among whose stores a peer is scattered. It is empty for TiKV. */
export function engineGroupOf(store: Store | undefined): string {
  return store === undefined || matchesConstraint(store, noSpecialEngine) ? '' : labelValue(store, engineKey);
}

function oneMore(counts: ReadonlyMap<number, number> | undefined, key: number): ReadonlyMap<number, number> {
  return new Map(counts).set(key, (counts?.get(key) ?? 0) + 1);
}
