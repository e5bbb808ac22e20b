/**
 * Tracks one hot peer across reports. Each hot report raises its degree, and several cool reports drop it. Source:
 * tikv/pd pkg/statistics/hot_peer.go and hot_peer_cache.go.
 */
import { type Dimension, dimensions, type Loads, mapLoads, noLoads, reportSeconds } from './dimension';
import { emptyWindow, type Flow, type FlowWindow, smoothedRate, withFlow } from './flow-window';

export interface HotPeer {
  readonly regionId: number;
  readonly storeId: number;
  readonly isLeader: boolean;
  /** The number of hot reports minus the number of cool reports. */
  readonly hotDegree: number;
  /** The number of consecutive cool reports after which the record is dropped. */
  readonly antiCount: number;
  /** The smoothed loads per second. */
  readonly loads: Loads;
  readonly window: FlowWindow;
  /** The flow since the degree last changed. */
  readonly pending: Flow;
  /** True if a new peer of the Region may inherit this record. */
  readonly isHeritable: boolean;
  readonly leaderTransferMs: number | null;
  /** The stores of all peers of the Region. */
  readonly regionStores: readonly number[];
  readonly updatedMs: number;
}

/** The number of cool reports after which a peer is dropped, which is two minutes. */
export const fullAntiCount = 2;

export interface PeerReport {
  readonly regionId: number;
  readonly storeId: number;
  readonly isLeader: boolean;
  readonly regionStores: readonly number[];
  readonly flow: Flow;
  readonly nowMs: number;
}

const noFlow: Flow = { seconds: 0, amounts: noLoads };
const firstHeat = { hotDegree: 1, antiCount: fullAntiCount, isHeritable: true };

/** Returns the record of a peer that has just become hot. It counts as hot at once if the report covers a whole interval. */
export function newHotPeer({ flow, nowMs, ...peer }: PeerReport): HotPeer {
  const isWhole = flow.seconds >= reportSeconds;
  const window = withFlow(emptyWindow, flow, reportSeconds);
  return {
    ...peer,
    ...(isWhole ? firstHeat : { hotDegree: 0, antiCount: 0, isHeritable: false }),
    loads: smoothed(window),
    window,
    pending: isWhole ? noFlow : flow,
    leaderTransferMs: null,
    updatedMs: nowMs,
  };
}

export interface Heritage {
  /** The peer's own record, or that of another peer of the Region. */
  readonly from: HotPeer;
  readonly isInherited: boolean;
  /** True if the leader has changed since the previous records. */
  readonly leaderMoved: boolean;
  /** True if the peer already belonged to the Region, but was not hot. */
  readonly wasCool: boolean;
}

/** Returns the record after a report, or undefined if the peer is no longer hot. */
export function nextHotPeer(report: PeerReport, heritage: Heritage, thresholds: Loads): HotPeer | undefined {
  const { from, leaderMoved } = heritage;
  const { flow, nowMs, ...peer } = report;
  const base: HotPeer = {
    ...from,
    ...peer,
    isHeritable: heritage.isInherited ? false : from.isHeritable,
    leaderTransferMs: leaderMoved ? nowMs : from.leaderTransferMs,
    updatedMs: nowMs,
  };
  // Ignore the first report after a transfer, because the previous leader counted that flow.
  if (leaderMoved) return base;
  const window = withFlow(from.window, flow, reportSeconds);
  const pending = joined(heritage.isInherited ? { ...from.pending, amounts: noLoads } : from.pending, flow);
  const measured = { ...base, window, loads: smoothed(window), pending };
  if (pending.seconds < reportSeconds) return measured;
  const isHot = dimensions.some(
    (dimension) => pending.amounts[dimension] / pending.seconds >= thresholds[dimension],
  );
  const settled = { ...measured, pending: noFlow };
  if (heritage.wasCool) return isHot ? { ...settled, ...firstHeat } : undefined;
  return isHot ? hotter(settled, from) : cooler(settled, from);
}

function hotter(peer: HotPeer, { hotDegree, antiCount }: HotPeer): HotPeer {
  const antiCap = Math.max(antiCount, Math.min(antiCount + 1, fullAntiCount));
  return { ...peer, hotDegree: hotDegree + 1, antiCount: antiCap, isHeritable: true };
}

function cooler(peer: HotPeer, { hotDegree, antiCount }: HotPeer): HotPeer | undefined {
  if (antiCount <= 1) return undefined;
  return { ...peer, hotDegree: hotDegree - 1, antiCount: antiCount - 1, isHeritable: true };
}

function joined(a: Flow, b: Flow): Flow {
  const amounts = mapLoads((dimension: Dimension) => a.amounts[dimension] + b.amounts[dimension]);
  return { seconds: a.seconds + b.seconds, amounts };
}

function smoothed(window: FlowWindow): Loads {
  return mapLoads((dimension) => smoothedRate(window, dimension));
}
