/**
 * Smooths the rate of a peer's writes: averages it over a report interval, and takes the median of the last five
 * averages. Source: tikv/pd pkg/movingaverage, TimeMedian, AvgOverTime and MedianFilter.
 */
import { type HotDimension, type Loads, mapLoads } from './dimension';

/** The bytes, keys and queries that were written during `seconds`. */
export interface WriteFlow {
  readonly seconds: number;
  readonly amounts: Loads;
}

export interface FlowWindow {
  /** The most recent flows that are needed to cover one interval, oldest first. */
  readonly flows: readonly WriteFlow[];
  /** The recent averages per second, oldest first. */
  readonly rates: readonly Loads[];
}

const medianSize = 5;

export const emptyWindow: FlowWindow = { flows: [], rates: [] };

/** Returns the window with one more flow. Once the flows cover an interval, it also records their average rate. */
export function withFlow({ flows, rates }: FlowWindow, flow: WriteFlow, intervalSeconds: number): FlowWindow {
  if (flow.seconds === 0) return { flows, rates };
  let recentFlows = [...flows, flow];
  while (secondsOf(recentFlows.slice(1)) >= intervalSeconds) recentFlows = recentFlows.slice(1);
  const rate = rateOf(recentFlows, intervalSeconds);
  return { flows: recentFlows, rates: rate === undefined ? rates : [...rates, rate].slice(-medianSize) };
}

/** Returns the median rate, rounded as PD compares it. Returns 0 until the first interval is complete. */
export function smoothedRate({ rates }: FlowWindow, dimension: HotDimension): number {
  const sorted = rates.map((rate) => rate[dimension]).sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? 0;
  const lower = sorted.length % 2 === 1 ? upper : (sorted[middle - 1] ?? 0);
  return Math.round((lower + upper) / 2);
}

function secondsOf(flows: readonly WriteFlow[]): number {
  return flows.reduce((sum, { seconds }) => sum + seconds, 0);
}

/**
 * Returns the average rate of the last interval, counting only the part of the first flow that lies inside it.
 * Returns undefined if the flows cover less than an interval.
 */
function rateOf(flows: readonly WriteFlow[], intervalSeconds: number): Loads | undefined {
  const [first] = flows;
  const excessSeconds = secondsOf(flows) - intervalSeconds;
  if (first === undefined || excessSeconds < 0) return undefined;
  return mapLoads((dimension) => {
    const sum = flows.reduce((total, { amounts }) => total + amounts[dimension], 0);
    return (sum - (first.amounts[dimension] * excessSeconds) / first.seconds) / intervalSeconds;
  });
}
