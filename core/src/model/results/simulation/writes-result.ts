/**
 * Defines the extra JSON of the `simulate` command for a simulation with writes. Figures for disks are the bytes
 * actually stored. All other byte figures are for one uncompressed copy.
 */

import type { DecidingLimit } from '../resource';

/** The limit that keeps the cluster from accepting all writes. */
export type WriteLimit =
  'hot-region' | 'disk-bandwidth' | 'cpu' | 'network' | 'timestamps' | 'disk-space' | 'unavailable';

/** The extra keys. Either all are present, or none. */
export interface WrittenResult {
  /** The course of the simulation in at most 500 points, including one at 0, at every event and at the end. */
  readonly series: readonly SeriesPoint[];
  readonly writes: WritesResult;
  /** The numbers of Region splits and merges. */
  readonly splits: number;
  readonly merges: number;
}

export interface SeriesPoint {
  readonly tMs: number;
  readonly regions: number;
  /** `usedBytes` is the sum over the TiKV disks, and `fullest` the used fraction of the fullest disk. */
  readonly usedBytes: number;
  readonly fullest: number;
  /** Applications send `offered` bytes per second, and the cluster accepts `written` of them. */
  readonly offered: number;
  readonly written: number;
  /** The share of `written` whose leader is on the busiest store; 0 without writes. */
  readonly hottest: number;
  /** The fraction of `written` that each store leads, in the order of the result's `stores`. */
  readonly leads: readonly number[];
  /** The most bytes that wait for compaction on one store. */
  readonly backlogBytes: number;
}

export interface WritesResult {
  readonly offeredBytes: number;
  readonly acceptedBytes: number;
  /** The limit that held back the most writes. Null if all writes were accepted. */
  readonly limit: WriteLimit | null;
  /** Present only if the limit is the CPU of TiDB, and not of TiKV. */
  readonly component?: 'tidb';
  /** The time at which PD first sees a store as low on space. Null if it never does. */
  readonly lowSpaceMs: number | null;
  /** The time at which the first write is refused for lack of space. Null if none is. */
  readonly fullMs: number | null;
  /**
   * The Region that was hot for the longest time, or null if none was. A Region is hot while it receives more writes
   * than an average store. `store` is where its leader was last.
   */
  readonly hot: { readonly table: string; readonly store: string } | null;
  /**
   * The most Raft log that one store kept for absent stores, in bytes on its disk. `fillsDisk` is true if such a log was
   * the main cause of `fullMs`, or else of `lowSpaceMs`. Absent if no store missed any writes.
   */
  readonly keptLog?: { readonly store: string; readonly bytes: number; readonly fillsDisk: boolean };
  /**
   * The first limit that the `size` command finds. Present only if nothing happens in the simulation but the plan's
   * growth.
   */
  readonly growth?: DecidingLimit;
}

/**
 * How a returning store caught up on missed writes: `byLog` Regions used the Raft log, and `bySnapshot` Regions needed
 * a snapshot. The store was up to date at `endsMs`.
 */
export interface CatchUp {
  readonly byLog: number;
  readonly bySnapshot: number;
  readonly endsMs: number;
}
