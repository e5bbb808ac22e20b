/**
 * Computes each store's current load, its load after pending moves, and its expected load. Source: tikv/pd
 * pkg/statistics/store_hot_peers_infos.go, store_load.go and collector.go.
 */

import { mapped } from '../../../../base/collections/mapped';
import { groupBy } from '../../../../base/collections/maps';
import type { Store } from '../../model/store';
import type { Profile } from '../../profile';
import { engineOf } from '../../store/label';
import { type HotResource, type Loads, mapLoads, noLoads, sumLoads } from './dimension';
import type { HotPeer } from './hot-peer';
import { type LoadHistory, noHistory } from './load-history';
import { type PendingMove, type PendingShare, pendingOf } from './pending';

export interface StoreLoad {
  readonly loads: Loads;
  readonly hotPeers: number;
}

export interface LoadDetail {
  readonly store: Store;
  readonly isTiflash: boolean;
  readonly peers: readonly HotPeer[];
  readonly current: StoreLoad;
  /** The minimum (`low`) and the maximum (`high`) of the current load and the load after pending moves. */
  readonly low: StoreLoad;
  readonly high: StoreLoad;
  readonly expected: Loads;
  /** The standard deviation over all stores, as a fraction of the expected load. */
  readonly deviation: Loads;
  readonly history: readonly Loads[];
  readonly expectedHistory: readonly Loads[];
}

export interface LoadInput {
  readonly stores: readonly Store[];
  readonly profile: Profile;
  /** The writes per second of each store. A store without an entry is ignored. */
  readonly flows: ReadonlyMap<number, Loads>;
  /** The peers that are hot enough to be moved. */
  readonly peers: readonly HotPeer[];
  readonly pendings: readonly PendingMove[];
  readonly history: ReadonlyMap<number, LoadHistory>;
}

type Part = Omit<LoadDetail, 'expected' | 'deviation' | 'expectedHistory'>;

const noPeers: readonly HotPeer[] = [];

/** Returns the load details by store id. TiKV stores and TiFlash stores are balanced separately. */
export function loadDetails(input: LoadInput, resource: HotResource): ReadonlyMap<number, LoadDetail> {
  const peers = groupBy(
    input.peers.filter(({ isLeader }) => isLeader || resource === 'write-peer'),
    ({ storeId }) => storeId,
  );
  const parts = mapped(input.stores, (store) =>
    partOf(input, resource, store, peers.get(store.id) ?? noPeers),
  ).filter((part) => part !== undefined);
  const details = new Map<number, LoadDetail>();
  for (const isTiflash of [false, true])
    for (const detail of withExpectation(parts.filter((part) => part.isTiflash === isTiflash)))
      details.set(detail.store.id, detail);
  return details;
}

function partOf(
  input: LoadInput,
  resource: HotResource,
  store: Store,
  peers: readonly HotPeer[],
): Part | undefined {
  const flows = input.flows.get(store.id);
  const engine = engineOf(store, input.profile);
  const isTiflash = engine === 'tiflash' || engine === 'tiflash_compute';
  if (flows === undefined || !takesPart(store, isTiflash, resource)) return undefined;
  const ofPeers = sumLoads(mapped(peers, ({ loads }) => loads));
  const current = { loads: currentLoads(flows, ofPeers, isTiflash, resource), hotPeers: peers.length };
  const future = withPending(current, pendingOf(input.pendings, store.id));
  const history = (input.history.get(store.id) ?? noHistory).samples;
  const low = extreme(Math.min, current, future);
  const high = extreme(Math.max, current, future);
  return { store, isTiflash, peers, current, low, high, history };
}

/** Returns true if a store takes part in balancing. Leader moves exclude TiFlash, and stores with paused transfers. */
function takesPart(store: Store, isTiflash: boolean, resource: HotResource): boolean {
  if (resource === 'write-peer') return true;
  return !isTiflash && !store.pauseLeaderIn && !store.pauseLeaderOut;
}

/**
 * Returns the load by which a store is balanced. A store's own figures cover all its peers, so for leaders PD sums
 * the hot peers instead, except for queries. For TiFlash PD always sums the peers.
 */
function currentLoads(flows: Loads, ofPeers: Loads, isTiflash: boolean, resource: HotResource): Loads {
  if (resource === 'write-leader') return { byte: ofPeers.byte, key: ofPeers.key, query: flows.query };
  const { byte, key } = isTiflash ? ofPeers : flows;
  return { byte, key, query: 0 };
}

function withPending(current: StoreLoad, shares: readonly PendingShare[]): StoreLoad {
  if (shares.length === 0) return current;
  const { loads, hotPeers } = current;
  const sum = (of: (share: PendingShare) => number) =>
    shares.reduce((total, share) => total + share.sign * of(share), 0);
  return {
    loads: mapLoads((dimension) => loads[dimension] + sum((share) => share.loads[dimension])),
    hotPeers: hotPeers + sum(() => 1),
  };
}

function extreme(pick: (a: number, b: number) => number, a: StoreLoad, b: StoreLoad): StoreLoad {
  if (a === b) return a;
  return {
    loads: mapLoads((dimension) => pick(a.loads[dimension], b.loads[dimension])),
    hotPeers: pick(a.hotPeers, b.hotPeers),
  };
}

function withExpectation(parts: readonly Part[]): readonly LoadDetail[] {
  const count = parts.length;
  const mean = (list: readonly Loads[]) => {
    const sum = sumLoads(list);
    return mapLoads((dimension) => sum[dimension] / count);
  };
  const loads = mapped(parts, ({ current }) => current.loads);
  const expected = mean(loads);
  const samples = Math.max(0, ...mapped(parts, ({ history }) => history.length));
  const expectedHistory = Array.from({ length: samples }, (_, at) =>
    mean(mapped(parts, ({ history }) => history[at] ?? noLoads)),
  );
  const hasHotPeer = parts.some(({ peers }) => peers.length > 0);
  const square = (difference: number) => difference * difference;
  const variance = mean(
    mapped(loads, (own) => mapLoads((dimension) => square(own[dimension] - expected[dimension]))),
  );
  const deviation = mapLoads((dimension) =>
    !hasHotPeer || expected[dimension] === 0 ? 0 : Math.sqrt(variance[dimension]) / expected[dimension],
  );
  return mapped(parts, ({ store, isTiflash, peers, current, low, high, history }) => {
    return {
      store,
      isTiflash,
      peers,
      current,
      low,
      high,
      history,
      expected,
      deviation,
      expectedHistory,
    };
  });
}
