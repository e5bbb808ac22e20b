import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';

/**
 * What a simulation does to TiFlash on S3. Times are in ms from the first event. A range is null where the thing does not
 * happen, or is not known.
 */
export interface TiflashResult {
  /** Queries succeed again. */
  readonly backMs: Interval | null;
  /** The most that one Write Node gathers on its own disk while S3 is away. */
  readonly backlogBytes: Interval | null;
  /** That disk is full before S3 returns. The node may stop sooner. */
  readonly fullMs: Interval | null;
  /** The hot data that Compute Nodes must fetch from S3 after one of them is lost or added, compressed. */
  readonly coldBytes: Interval | null;
  /** They have fetched it. */
  readonly warmMs: Interval | null;
  /** The sentences of the verdict that are about these figures. */
  readonly notes: readonly Words[];
}
