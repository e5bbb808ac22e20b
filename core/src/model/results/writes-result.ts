/**
 * Defines the extra JSON of `simulate` for a simulation with writes. Bytes count one copy before compression, unless
 * they are on a disk.
 */

import type { Words } from '../../base/messages/rendered';
import type { DecidingLimit } from './resource';

/** The limit that keeps the cluster from accepting all writes. */
export type WriteLimit =
  | 'hot-region'
  | 'disk-bandwidth'
  | 'cpu'
  | 'network'
  | 'timestamps'
  | 'disk-space'
  | 'unavailable';

/** The extra keys. Either all are present, or none. */
export interface WrittenResult {
  /** At most 500 points, including one at 0, at every event and at the end. */
  readonly series: readonly SeriesPoint[];
  readonly writes: WritesResult;
  readonly splits: number;
  readonly merges: number;
}

export interface SeriesPoint {
  readonly tMs: number;
  readonly regions: number;
  /** `usedBytes` is the sum over the TiKV disks, and `fullest` the used fraction of the fullest disk. */
  readonly usedBytes: number;
  readonly fullest: number;
  /** The bytes a second that applications send, and that the cluster accepts. */
  readonly offered: number;
  readonly written: number;
  /** The share of `written` whose leader is on the busiest store; 0 without writes. */
  readonly hottest: number;
  /** The fraction of `written` that each store leads, in the order of `stores`. */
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
  /** The times at which PD first sees a store as low on space, and at which the first write is refused for lack of space. */
  readonly lowSpaceMs: number | null;
  readonly fullMs: number | null;
  /**
   * The table whose Region received more than one store's share of all writes for the longest time, and that Region's
   * last leader.
   */
  readonly hot: { readonly table: string; readonly store: string } | null;
  /** Sentences that explain these figures. Absent if there are none. */
  readonly notes?: readonly Words[];
  /** The limit that `size` finds first. Present only if the plan's growth is the only event. */
  readonly growth?: DecidingLimit;
}

/** The numbers of Regions whose writes a store missed, by how it caught up when it returned. */
export interface CatchUp {
  readonly byLog: number;
  readonly bySnapshot: number;
  readonly endsMs: number;
}
