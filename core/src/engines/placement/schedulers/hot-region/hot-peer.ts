/**
 * Keeps PD's record of a peer with many writes. A Region reports its writes periodically. A report is *hot* if the
 * writes reach a threshold, and otherwise *cool*. After several cool reports, the record is dropped. Source: tikv/pd
 * pkg/statistics/hot_peer.go and hot_peer_cache.go.
 */
import { dimensions, type HotDimension, type Loads, mapLoads, noLoads, reportSeconds } from './dimension';
import { emptyWindow, type FlowWindow, smoothedRate, type WriteFlow, withFlow } from './flow-window';

export interface HotPeer {
  readonly regionId: number;
  readonly storeId: number;
  readonly isLeader: boolean;
  /** The number of hot reports minus the number of cool reports. */
  readonly hotDegree: number;
  /** The number of further cool reports after which the record is dropped. A hot report raises it again. */
  readonly antiCount: number;
  /** The smoothed loads per second. */
  readonly loads: Loads;
  /** The recent writes, from which `loads` is computed. */
  readonly window: FlowWindow;
  /** The writes that have not been classed as hot or cool yet, because they cover less than a report interval. */
  readonly unratedFlow: WriteFlow;
  /** True if a new peer of the Region may inherit this record. */
  readonly isHeritable: boolean;
  /** When the Region's leader last changed, or null if it has not. */
  readonly leaderTransferMs: number | null;
  /** The stores of all peers of the Region. */
  readonly regionStores: readonly number[];
  readonly updatedMs: number;
}

/** The maximum of `antiCount`. With one report a minute, a peer is dropped after two cool minutes. */
export const fullAntiCount = 2;

export interface PeerReport {
  readonly regionId: number;
  readonly storeId: number;
  readonly isLeader: boolean;
  readonly regionStores: readonly number[];
  readonly flow: WriteFlow;
  readonly nowMs: number;
}

const noFlow: WriteFlow = { seconds: 0, amounts: noLoads };
const newlyHotFields = { hotDegree: 1, antiCount: fullAntiCount, isHeritable: true };

/** Returns a peer's first record. The report counts toward `hotDegree` only if it covers a whole report interval. */
export function newHotPeer({ flow, nowMs, ...peer }: PeerReport): HotPeer {
  const coversInterval = flow.seconds >= reportSeconds;
  const window = withFlow(emptyWindow, flow, reportSeconds);
  return {
    ...peer,
    ...(coversInterval ? newlyHotFields : { hotDegree: 0, antiCount: 0, isHeritable: false }),
    loads: smoothed(window),
    window,
    unratedFlow: coversInterval ? noFlow : flow,
    leaderTransferMs: null,
    updatedMs: nowMs,
  };
}

/** The earlier record from which a peer's next record is computed. */
export interface RecordOrigin {
  /** The peer's own record, or that of another peer of the Region. */
  readonly baseRecord: HotPeer;
  /** True if `baseRecord` belongs to another peer and may be inherited. */
  readonly isInherited: boolean;
  /** True if the leader has changed since the previous records. */
  readonly leaderMoved: boolean;
  /** True if the peer already belonged to the Region, but was not hot. */
  readonly wasCool: boolean;
}

/** Returns the record after a report, or undefined if the peer is no longer hot. */
export function nextHotPeer(
  report: PeerReport,
  origin: RecordOrigin,
  thresholds: Loads,
): HotPeer | undefined {
  const { baseRecord, leaderMoved } = origin;
  const { flow, nowMs, ...peer } = report;
  const carriedOver: HotPeer = {
    ...baseRecord,
    ...peer,
    isHeritable: origin.isInherited ? false : baseRecord.isHeritable,
    leaderTransferMs: leaderMoved ? nowMs : baseRecord.leaderTransferMs,
    updatedMs: nowMs,
  };
  // Ignore the first report after a leader transfer, because the previous leader has counted those writes.
  if (leaderMoved) return carriedOver;
  const window = withFlow(baseRecord.window, flow, reportSeconds);
  const unratedFlow = sumOfFlows(
    origin.isInherited ? { ...baseRecord.unratedFlow, amounts: noLoads } : baseRecord.unratedFlow,
    flow,
  );
  const measured: HotPeer = { ...carriedOver, window, loads: smoothed(window), unratedFlow };
  if (unratedFlow.seconds < reportSeconds) return measured;
  const isHot = dimensions.some(
    (dimension) => unratedFlow.amounts[dimension] / unratedFlow.seconds >= thresholds[dimension],
  );
  const rated: HotPeer = { ...measured, unratedFlow: noFlow };
  if (origin.wasCool) return isHot ? { ...rated, ...newlyHotFields } : undefined;
  return isHot ? afterHotReport(rated, baseRecord) : afterCoolReport(rated, baseRecord);
}

function afterHotReport(peer: HotPeer, { hotDegree, antiCount }: HotPeer): HotPeer {
  const raisedAntiCount = Math.max(antiCount, Math.min(antiCount + 1, fullAntiCount));
  return { ...peer, hotDegree: hotDegree + 1, antiCount: raisedAntiCount, isHeritable: true };
}

function afterCoolReport(peer: HotPeer, { hotDegree, antiCount }: HotPeer): HotPeer | undefined {
  if (antiCount <= 1) return undefined;
  return { ...peer, hotDegree: hotDegree - 1, antiCount: antiCount - 1, isHeritable: true };
}

function sumOfFlows(a: WriteFlow, b: WriteFlow): WriteFlow {
  const amounts = mapLoads((dimension: HotDimension) => a.amounts[dimension] + b.amounts[dimension]);
  return { seconds: a.seconds + b.seconds, amounts };
}

function smoothed(window: FlowWindow): Loads {
  return mapLoads((dimension) => smoothedRate(window, dimension));
}
