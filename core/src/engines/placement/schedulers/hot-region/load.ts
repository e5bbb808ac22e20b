/**
 * Computes each store's write load for PD's hot-region scheduler: the current load, the load after the pending moves,
 * and the "expected" load, which is the mean of all stores with the same engine. Source: tikv/pd
 * pkg/statistics/store_hot_peers_infos.go, store_load.go and collector.go.
 */

import { mapped } from '../../../../base/collections/mapped';
import { groupBy } from '../../../../base/collections/maps';
import type { Store } from '../../model/store';
import type { PdProfile } from '../../profile';
import { engineOf } from '../../store/label';
import { type HotResource, type Loads, mapLoads, noLoads, sumLoads } from './dimension';
import type { HotPeer } from './hot-peer';
import { type LoadHistory, noHistory } from './load-history';
import { type PendingLoadChange, type PendingMove, pendingChangesOf } from './pending';

export interface StoreLoad {
  readonly loads: Loads;
  readonly hotPeerCount: number;
}

export interface LoadDetail {
  readonly store: Store;
  readonly isTiflash: boolean;
  /** The store's hot peers. */
  readonly peers: readonly HotPeer[];
  readonly current: StoreLoad;
  /** The lower of the current load and the load after pending moves. `high` is the higher of the two. */
  readonly low: StoreLoad;
  readonly high: StoreLoad;
  readonly expected: Loads;
  /** The standard deviation over all stores, as a fraction of the expected load. */
  readonly deviation: Loads;
  /** The store's recent load samples. `expectedHistory` holds the mean of all stores for each sample. */
  readonly history: readonly Loads[];
  readonly expectedHistory: readonly Loads[];
}

export interface LoadInput {
  readonly stores: readonly Store[];
  readonly profile: PdProfile;
  /** The writes per second of each store. A store without an entry is ignored. */
  readonly flows: ReadonlyMap<number, Loads>;
  /** The peers that are hot enough to be moved. */
  readonly peers: readonly HotPeer[];
  readonly pendings: readonly PendingMove[];
  readonly history: ReadonlyMap<number, LoadHistory>;
}

/** The part of a store's details that does not depend on the other stores. */
type OwnLoad = Omit<LoadDetail, 'expected' | 'deviation' | 'expectedHistory'>;

const noPeers: readonly HotPeer[] = [];

/**
 * Returns the load details by store id. `resource` says whether peers or leaders are balanced. TiKV stores and TiFlash
 * stores are balanced separately.
 */
export function loadDetails(input: LoadInput, resource: HotResource): ReadonlyMap<number, LoadDetail> {
  const peersByStore = groupBy(
    input.peers.filter(({ isLeader }) => isLeader || resource === 'write-peer'),
    ({ storeId }) => storeId,
  );
  const ownLoads = mapped(input.stores, (store) =>
    ownLoadOf(input, resource, store, peersByStore.get(store.id) ?? noPeers),
  ).filter((ownLoad) => ownLoad !== undefined);
  const details = new Map<number, LoadDetail>();
  for (const isTiflash of [false, true])
    for (const detail of withExpectation(ownLoads.filter((ownLoad) => ownLoad.isTiflash === isTiflash)))
      details.set(detail.store.id, detail);
  return details;
}

function ownLoadOf(
  input: LoadInput,
  resource: HotResource,
  store: Store,
  peers: readonly HotPeer[],
): OwnLoad | undefined {
  const storeTotals = input.flows.get(store.id);
  const engine = engineOf(store, input.profile);
  const isTiflash = engine === 'tiflash' || engine === 'tiflash_compute';
  if (storeTotals === undefined || !takesPartInBalancing(store, isTiflash, resource)) return undefined;
  const hotPeerLoads = sumLoads(mapped(peers, ({ loads }) => loads));
  const current: StoreLoad = {
    loads: currentLoads(storeTotals, hotPeerLoads, isTiflash, resource),
    hotPeerCount: peers.length,
  };
  const afterPending = withPending(current, pendingChangesOf(input.pendings, store.id));
  const history = (input.history.get(store.id) ?? noHistory).samples;
  const low = extreme(Math.min, current, afterPending);
  const high = extreme(Math.max, current, afterPending);
  return { store, isTiflash, peers, current, low, high, history };
}

/**
 * Returns true if a store takes part in balancing. When leaders are balanced, TiFlash stores and stores with paused
 * leader transfers do not.
 */
function takesPartInBalancing(store: Store, isTiflash: boolean, resource: HotResource): boolean {
  if (resource === 'write-peer') return true;
  return !isTiflash && !store.pauseLeaderIn && !store.pauseLeaderOut;
}

/**
 * Returns the load by which PD balances a store:
 * - For leaders, the bytes and keys are the sums over the hot leaders, because the store's totals include its
 *   followers. The queries are the store's total, because they reach only leaders.
 * - For peers, the bytes and keys are the store's totals on TiKV, and the sums over the hot peers on TiFlash.
 */
function currentLoads(
  storeTotals: Loads,
  hotPeerLoads: Loads,
  isTiflash: boolean,
  resource: HotResource,
): Loads {
  if (resource === 'write-leader')
    return { byte: hotPeerLoads.byte, key: hotPeerLoads.key, query: storeTotals.query };
  const { byte, key } = isTiflash ? hotPeerLoads : storeTotals;
  return { byte, key, query: 0 };
}

/** Returns the load after the pending moves. The `sign` of a change says whether the store gains or loses the load. */
function withPending(current: StoreLoad, changes: readonly PendingLoadChange[]): StoreLoad {
  if (changes.length === 0) return current;
  const { loads, hotPeerCount } = current;
  const sum = (amountOf: (change: PendingLoadChange) => number) =>
    changes.reduce((total, change) => total + change.sign * amountOf(change), 0);
  return {
    loads: mapLoads((dimension) => loads[dimension] + sum((change) => change.loads[dimension])),
    hotPeerCount: hotPeerCount + sum(() => 1),
  };
}

function extreme(pick: (a: number, b: number) => number, a: StoreLoad, b: StoreLoad): StoreLoad {
  if (a === b) return a;
  return {
    loads: mapLoads((dimension) => pick(a.loads[dimension], b.loads[dimension])),
    hotPeerCount: pick(a.hotPeerCount, b.hotPeerCount),
  };
}

/**
 * Completes each store's details with the statistics of all these stores: mean load, standard deviation and mean
 * history.
 */
function withExpectation(ownLoads: readonly OwnLoad[]): readonly LoadDetail[] {
  const count = ownLoads.length;
  const mean = (list: readonly Loads[]) => {
    const sum = sumLoads(list);
    return mapLoads((dimension) => sum[dimension] / count);
  };
  const loads = mapped(ownLoads, ({ current }) => current.loads);
  const expected = mean(loads);
  const sampleCount = Math.max(0, ...mapped(ownLoads, ({ history }) => history.length));
  const expectedHistory = Array.from({ length: sampleCount }, (_, index) =>
    mean(mapped(ownLoads, ({ history }) => history[index] ?? noLoads)),
  );
  const hasHotPeer = ownLoads.some(({ peers }) => peers.length > 0);
  const square = (difference: number) => difference * difference;
  const variance = mean(
    mapped(loads, (storeLoads) =>
      mapLoads((dimension) => square(storeLoads[dimension] - expected[dimension])),
    ),
  );
  const deviation = mapLoads((dimension) =>
    !hasHotPeer || expected[dimension] === 0 ? 0 : Math.sqrt(variance[dimension]) / expected[dimension],
  );
  return mapped(ownLoads, ({ store, isTiflash, peers, current, low, high, history }) => {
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
