/** Tracks the write-hot peers of a cluster from Region heartbeats. Source: tikv/pd pkg/statistics/hot_peer_cache.go. */
import { mapped } from '../../../../base/collections/mapped';
import type { Region } from '../../model/region';
import { type Dimension, dimensions, type Loads, mapLoads, reportSeconds } from './dimension';
import type { Flow } from './flow-window';
import { fullAntiCount, type HotPeer, newHotPeer, nextHotPeer } from './hot-peer';

/** The minimum loads of a hot peer, even on an idle store. */
const minThresholds: Loads = { byte: 1024, key: 32, query: 32 };

/** With this many hot peers on a store, its threshold becomes `topShare` of the load of the peer at this rank. */
const topPeers = 60;
const topShare = 0.8;
const thresholdTtlMs = 8000;
const minReportSeconds = 3;
const peerTtlReports = 3;

export class HotPeerCache {
  private readonly byStore = new Map<number, Map<number, HotPeer>>();
  private readonly thresholds = new Map<number, { readonly atMs: number; readonly loads: Loads }>();
  private expiredMs: number | undefined;

  /** All records, including those of peers that are not hot enough to be moved. */
  get records(): readonly HotPeer[] {
    return [...this.byStore.values()].flatMap((peers) => [...peers.values()]);
  }

  /** Returns the peers with at least `minHotDegree` that were also hot in their latest reports. */
  hotPeers(minHotDegree: number): readonly HotPeer[] {
    return this.records.filter(
      ({ hotDegree, antiCount }) => hotDegree >= minHotDegree && antiCount === fullAntiCount,
    );
  }

  /** Returns the ids of the hot Regions, which other schedulers do not move. */
  hotRegions(minHotDegree: number): ReadonlySet<number> {
    const hot = this.records.filter(({ hotDegree }) => hotDegree >= minHotDegree);
    return new Set(hot.map(({ regionId }) => regionId));
  }

  of(regionId: number, storeId: number): HotPeer | undefined {
    return this.byStore.get(storeId)?.get(regionId);
  }

  /** Records the flow of a Region's peers on `storeIds`. Ignores a report that covers less than three seconds. */
  report(region: Region, storeIds: readonly number[], flow: Flow, nowMs: number): void {
    if (flow.seconds < minReportSeconds) return;
    this.expire(nowMs);
    for (const storeId of this.storesOf(region.id)) {
      if (!region.peers.some((peer) => peer.storeId === storeId)) this.remove(region.id, storeId);
    }
    // As in PD, evaluate all peers against the state before this report.
    const next = mapped(storeIds, (storeId) => ({
      storeId,
      peer: this.reported(region, storeId, flow, nowMs),
    }));
    for (const { storeId, peer } of next) {
      if (peer === 'unknown') continue;
      if (peer === undefined) this.remove(region.id, storeId);
      else this.put(peer);
    }
  }

  private reported(
    region: Region,
    storeId: number,
    flow: Flow,
    nowMs: number,
  ): HotPeer | undefined | 'unknown' {
    const leader = region.leader?.storeId;
    const regionStores = mapped(region.peers, (peer) => peer.storeId);
    const peer = { regionId: region.id, storeId, isLeader: leader === storeId, regionStores, flow, nowMs };
    const own = this.of(region.id, storeId);
    const from = own ?? this.heritageOf(region);
    const bar = this.thresholdsOf(storeId, nowMs);
    if (from === undefined) {
      const rate = (dimension: Dimension) => flow.amounts[dimension] / flow.seconds;
      return dimensions.some((dimension) => rate(dimension) >= bar[dimension]) ? newHotPeer(peer) : 'unknown';
    }
    const heritage = {
      from,
      isInherited: own === undefined && from.isHeritable,
      leaderMoved: this.hasLeaderMoved(region, from),
      wasCool: own === undefined && from.regionStores.includes(storeId),
    };
    return nextHotPeer(peer, heritage, bar);
  }

  /**
   * Returns the record that a new peer starts from: the first heritable one of the Region, or else that of its last
   * store.
   */
  private heritageOf(region: Region): HotPeer | undefined {
    const stores = new Set([...this.storesOf(region.id), ...region.peers.map(({ storeId }) => storeId)]);
    const known = [...stores].map((storeId) => this.of(region.id, storeId));
    return known.find((peer) => peer?.isHeritable === true) ?? known.at(-1);
  }

  private hasLeaderMoved({ id, leader }: Region, from: HotPeer): boolean {
    const known = from.isLeader
      ? from
      : this.storesOf(id)
          .map((storeId) => this.of(id, storeId))
          .find((peer) => peer?.isLeader === true);
    return known !== undefined && known.storeId !== leader?.storeId;
  }

  private thresholdsOf(storeId: number, nowMs: number): Loads {
    const known = this.thresholds.get(storeId);
    if (known !== undefined && nowMs - known.atMs <= thresholdTtlMs) return known.loads;
    const peers = [...(this.byStore.get(storeId)?.values() ?? [])];
    const loads =
      peers.length < topPeers
        ? minThresholds
        : mapLoads((dimension) => {
            const sorted = peers.map((peer) => peer.loads[dimension]).sort((a, b) => b - a);
            return Math.max(minThresholds[dimension], (sorted[topPeers - 1] ?? 0) * topShare);
          });
    this.thresholds.set(storeId, { atMs: nowMs, loads });
    return loads;
  }

  private storesOf(regionId: number): readonly number[] {
    return [...this.byStore.keys()].filter((storeId) => this.of(regionId, storeId) !== undefined);
  }

  private put(peer: HotPeer): void {
    const peers = this.byStore.get(peer.storeId) ?? new Map<number, HotPeer>();
    this.byStore.set(peer.storeId, peers.set(peer.regionId, peer));
  }

  private remove(regionId: number, storeId: number): void {
    this.byStore.get(storeId)?.delete(regionId);
  }

  private expire(nowMs: number): void {
    // Many Regions report at the same time, so expire only once for each time.
    if (nowMs === this.expiredMs) return;
    this.expiredMs = nowMs;
    const ttlMs = peerTtlReports * reportSeconds * 1000;
    for (const { regionId, storeId, updatedMs } of this.records) {
      if (nowMs - updatedMs > ttlMs) this.remove(regionId, storeId);
    }
  }
}

/** Returns the flow of a constant rate over `seconds`. */
export function steadyFlow(perSecond: Partial<Loads>, seconds: number): Flow {
  return {
    seconds,
    amounts: mapLoads((dimension) => (perSecond[dimension] ?? 0) * seconds),
  };
}
