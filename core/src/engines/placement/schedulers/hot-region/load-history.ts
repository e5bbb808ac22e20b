/**
 * Keeps a ring buffer of a store's load, sampled every 30 s for five minutes. PD's hot-region scheduler moves load only
 * if the source was above the mean in every sample, and the target below it. After the first sample, the unused slots
 * hold zeros. Zeros fail that test, so nothing moves until the ring is full. Source: tikv/pd
 * pkg/statistics/store_load.go, storeHistoryLoad.
 */
import { type Loads, noLoads } from './dimension';

const sampleIntervalMs = 30_000;
const ringSize = 10;

export interface LoadHistory {
  /** The ring buffer, not in chronological order. Empty before the first sample. */
  readonly samples: readonly Loads[];
  /** The number of samples ever taken. */
  readonly count: number;
  readonly lastSampleMs: number;
}

export const noHistory: LoadHistory = { samples: [], count: 0, lastSampleMs: Number.NEGATIVE_INFINITY };

export function withSample(history: LoadHistory, loads: Loads, nowMs: number): LoadHistory {
  if (nowMs - history.lastSampleMs < sampleIntervalMs) return history;
  const ring = history.count === 0 ? Array.from({ length: ringSize }, () => noLoads) : history.samples;
  const index = history.count % ringSize;
  return { samples: ring.with(index, loads), count: history.count + 1, lastSampleMs: nowMs };
}
