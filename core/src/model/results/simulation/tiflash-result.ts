import type { Interval } from '../../../base/units/quantity';

/**
 * The simulated effects on a TiFlash that keeps its data in S3. Times are in ms from the first event. An `Interval` has
 * a low, middle and high estimate. A field is null if it does not apply or is unknown.
 */
export interface TiflashResult {
  /** The time at which queries succeed again. */
  readonly backMs: Interval | null;
  /** The most data that waits on one Write Node's local disk while S3 is unreachable. */
  readonly backlogBytes: Interval | null;
  /** The time at which a Write Node's disk is full, if that is before S3 returns. The node may stop sooner. */
  readonly fullMs: Interval | null;
  /** The compressed size of the hot data that must be fetched into the caches after a Compute Node is lost or added. */
  readonly coldBytes: Interval | null;
  /** The time at which the Compute Nodes have fetched `coldBytes`. */
  readonly warmMs: Interval | null;
}
