import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';

/**
 * The effects of a simulation on TiFlash on S3. Times are in ms from the first event. A range is null if the event
 * does not happen, or is unknown.
 */
export interface TiflashResult {
  /** The time at which queries succeed again. */
  readonly backMs: Interval | null;
  /** The largest backlog on one Write Node's own disk while S3 is unreachable. */
  readonly backlogBytes: Interval | null;
  /** The time at which a Write Node's disk is full, if that is before S3 returns. The node may stop sooner. */
  readonly fullMs: Interval | null;
  /** The hot data that Compute Nodes must fetch from S3 after one of them is lost or added, compressed. */
  readonly coldBytes: Interval | null;
  /** The time at which the Compute Nodes have fetched `coldBytes`. */
  readonly warmMs: Interval | null;
  /** The sentences of the verdict that are about these figures. */
  readonly notes: readonly Words[];
}
