/**
 * Tracks the write-hot peers of a cluster. Each Region heartbeat carries a load report. A report is hot if the load
 * reaches one of the store's thresholds, and cool otherwise. Each hot peer has a record, whose `hotDegree` rises with
 * each hot report and falls with each cool one. Source: tikv/pd pkg/statistics/hot_peer_cache.go.
 */
import { mapped } from '../../../../base/collections/mapped';
import type { Region } from '../../model/region';
import { dimensions, type HotDimension, type Loads, mapLoads, reportSeconds } from './dimension';
import type { WriteFlow } from './flow-window';
import { fullAntiCount, type HotPeer, newHotPeer, nextHotPeer, type RecordOrigin } from './hot-peer';

/** The minimum loads of a hot peer, even on an idle store. */
const minThresholds: Loads = { byte: 1024, key: 32, query: 32 };

/** Once a store has 60 records, its thresholds rise to 80 % of the load of its 60th busiest peer. */
const topPeers = 60;
const topShare = 0.8;
const thresholdTtlMs = 8000;
const minReportSeconds = 3;
/** A record expires after this many report intervals without a report. */
const peerTtlReports = 3;

export class HotPeerCache {
  /** The records by store id, and then by Region id. */
  private readonly byStore = new Map<number, Map<number, HotPeer>>();
  private readonly thresholdCache = new Map<number, { readonly atMs: number; readonly loads: Loads }>();
  private lastExpiryMs: number | undefined;

  /** All records, including those of peers that are not hot enough to be moved. */
  get records(): readonly HotPeer[] {
    return [...this.byStore.values()].flatMap((peers) => [...peers.values()]);
  }

  /**
   * Returns the peers with at least `minHotDegree` and no recent cool report. Each cool report lowers `antiCount`, and
   * the record is dropped at 0.
   */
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

  /** Records that a Region's peers on `storeIds` wrote `flow`. Ignores a report that covers less than three seconds. */
  report(region: Region, storeIds: readonly number[], flow: WriteFlow, nowMs: number): void {
    if (flow.seconds < minReportSeconds) return;
    this.expire(nowMs);
    for (const storeId of this.storesOf(region.id)) {
      if (!region.peers.some((peer) => peer.storeId === storeId)) this.remove(region.id, storeId);
    }
    // As in PD, evaluate all peers against the state before this report.
    const updates = mapped(storeIds, (storeId) => ({
      storeId,
      peer: this.recordAfterReport(region, storeId, flow, nowMs),
    }));
    for (const { storeId, peer } of updates) {
      if (peer === 'unknown') continue;
      if (peer === undefined) this.remove(region.id, storeId);
      else this.put(peer);
    }
  }

  /**
   * Returns a peer's record after a report. Returns undefined if the record must be dropped, and `unknown` if the
   * peer has no record and is too cool to get one.
   */
  private recordAfterReport(
    region: Region,
    storeId: number,
    flow: WriteFlow,
    nowMs: number,
  ): HotPeer | undefined | 'unknown' {
    const leaderStoreId = region.leader?.storeId;
    const regionStores = mapped(region.peers, (peer) => peer.storeId);
    const peerReport = {
      regionId: region.id,
      storeId,
      isLeader: leaderStoreId === storeId,
      regionStores,
      flow,
      nowMs,
    };
    const ownRecord = this.of(region.id, storeId);
    const baseRecord = ownRecord ?? this.recordToInherit(region);
    const thresholds = this.thresholdsOf(storeId, nowMs);
    if (baseRecord === undefined) {
      const rate = (dimension: HotDimension) => flow.amounts[dimension] / flow.seconds;
      return dimensions.some((dimension) => rate(dimension) >= thresholds[dimension])
        ? newHotPeer(peerReport)
        : 'unknown';
    }
    const origin: RecordOrigin = {
      baseRecord,
      isInherited: ownRecord === undefined && baseRecord.isHeritable,
      leaderMoved: this.hasLeaderMoved(region, baseRecord),
      wasCool: ownRecord === undefined && baseRecord.regionStores.includes(storeId),
    };
    return nextHotPeer(peerReport, origin, thresholds);
  }

  /**
   * Returns a starting record for a peer that has none, taken from another peer of the Region. Prefers the first
   * heritable record, and falls back to the last store's record, if any.
   */
  private recordToInherit(region: Region): HotPeer | undefined {
    const storeIds = new Set([...this.storesOf(region.id), ...region.peers.map(({ storeId }) => storeId)]);
    const records = [...storeIds].map((storeId) => this.of(region.id, storeId));
    return records.find((peer) => peer?.isHeritable === true) ?? records.at(-1);
  }

  private hasLeaderMoved({ id, leader }: Region, baseRecord: HotPeer): boolean {
    const leaderRecord = baseRecord.isLeader
      ? baseRecord
      : this.storesOf(id)
          .map((storeId) => this.of(id, storeId))
          .find((peer) => peer?.isLeader === true);
    return leaderRecord !== undefined && leaderRecord.storeId !== leader?.storeId;
  }

  private thresholdsOf(storeId: number, nowMs: number): Loads {
    const cached = this.thresholdCache.get(storeId);
    if (cached !== undefined && nowMs - cached.atMs <= thresholdTtlMs) return cached.loads;
    const peers = [...(this.byStore.get(storeId)?.values() ?? [])];
    const loads =
      peers.length < topPeers
        ? minThresholds
        : mapLoads((dimension) => {
            const sorted = peers.map((peer) => peer.loads[dimension]).sort((a, b) => b - a);
            return Math.max(minThresholds[dimension], (sorted[topPeers - 1] ?? 0) * topShare);
          });
    this.thresholdCache.set(storeId, { atMs: nowMs, loads });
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
    // Many Regions report at the same instant, and one scan is enough for all of them.
    if (nowMs === this.lastExpiryMs) return;
    this.lastExpiryMs = nowMs;
    const ttlMs = peerTtlReports * reportSeconds * 1000;
    for (const { regionId, storeId, updatedMs } of this.records) {
      if (nowMs - updatedMs > ttlMs) this.remove(regionId, storeId);
    }
  }
}

/** Returns the flow of a constant rate over `seconds`. */
export function steadyFlow(perSecond: Partial<Loads>, seconds: number): WriteFlow {
  return {
    seconds,
    amounts: mapLoads((dimension) => (perSecond[dimension] ?? 0) * seconds),
  };
}
