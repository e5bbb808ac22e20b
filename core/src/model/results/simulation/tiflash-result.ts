import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';

/**
 * What happens in a simulation to a TiFlash that keeps its data in S3. Times are in ms from the first event. Each
 * `Interval` is a low, middle and high estimate. It is null if what it describes does not happen, or is unknown.
 */
export interface TiflashResult {
  /** The time at which queries succeed again. */
  readonly backMs: Interval | null;
  /** The most data that waits on one Write Node's local disk while S3 is unreachable. */
  readonly backlogBytes: Interval | null;
  /** The time at which a Write Node's disk is full, if that is before S3 returns. The node may stop sooner. */
  readonly fullMs: Interval | null;
  /**
   * The compressed size of the often-read data that Compute Nodes must fetch into their caches after one of them is
   * lost or added.
   */
  readonly coldBytes: Interval | null;
  /** The time at which the Compute Nodes have fetched `coldBytes`. */
  readonly warmMs: Interval | null;
  /** The sentences of the verdict that are about these figures. */
  readonly notes: readonly Words[];
}
