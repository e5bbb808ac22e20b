/** What the JSON of `simulate` has besides where data is written. Bytes are of one copy before compression, unless they are on a disk. */

import type { Words } from '../../base/messages/rendered';
import type { DecidingLimit } from './resource';

/** What keeps the cluster from taking all writes. */
export type WriteLimit =
  | 'hot-region'
  | 'disk-bandwidth'
  | 'cpu'
  | 'network'
  | 'timestamps'
  | 'disk-space'
  | 'unavailable';

/** All of these keys are there, or none. */
export interface WrittenResult {
  /** With a point at 0, at every event and at the end; at most 500. */
  readonly series: readonly SeriesPoint[];
  readonly writes: WritesResult;
  readonly splits: number;
  readonly merges: number;
}

export interface SeriesPoint {
  readonly tMs: number;
  readonly regions: number;
  /** The sum over the TiKV disks, and the share of the fullest one that is in use. */
  readonly usedBytes: number;
  readonly fullest: number;
  /** Bytes a second that applications send, and that the cluster accepts. */
  readonly offered: number;
  readonly written: number;
  /** The share of `written` whose leader is on the busiest store; 0 without writes. */
  readonly hottest: number;
  /** The same share for each store, in the order of `stores`. */
  readonly leads: readonly number[];
  /** The most bytes that wait for compaction on one store. */
  readonly backlogBytes: number;
}

export interface WritesResult {
  readonly offeredBytes: number;
  readonly acceptedBytes: number;
  /** What held most back; null where all was accepted. */
  readonly limit: WriteLimit | null;
  /** Only where that is the CPU of TiDB, and not of TiKV. */
  readonly component?: 'tidb';
  /** When the first store is low on space for PD, and when the first write is refused for lack of space. */
  readonly lowSpaceMs: number | null;
  readonly fullMs: number | null;
  /** The table with a Region that took more than a store's share of all writes for the longest time, and its last leader. */
  readonly hot: { readonly table: string; readonly store: string } | null;
  /** What a reader needs to understand these figures, as sentences. Absent where there is nothing. */
  readonly notes?: readonly Words[];
  /** Only where the plan's growth is all that happens: the limit that `size` finds first. */
  readonly growth?: DecidingLimit;
}

/** The Regions that a store missed writes of, by how it caught up when it returned. */
export interface CatchUp {
  readonly byLog: number;
  readonly bySnapshot: number;
  readonly endsMs: number;
}
