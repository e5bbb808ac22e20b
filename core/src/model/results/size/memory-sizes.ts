/** Defines the keys `memorySizes` and `memoryBasis` in the JSON of the `size` command: what TiKV's memory buys. */

import type { Interval } from '../../../base/units/quantity';
import type { OutcomeStatus } from '../outcome';

/** The effect of one size of memory on today's stores. */
export interface MemorySize {
  /** The memory of a typical TiKV. */
  readonly memoryBytes: number;
  /** The block cache of that TiKV. A stated cache keeps its share of the memory. */
  readonly cacheBytes: number;
  /** The share of `workload.hotData`, or else of all data, that the block caches hold. */
  readonly cachedShare: number;
  /** The reads a second that reach the disk of the busiest store, with all nodes up. Null without QPS. */
  readonly diskReads: Interval | null;
  /** The worse of the conditions `memory` and `disk-speed` with this memory. */
  readonly status: OutcomeStatus;
}

/** The facts from which the memory sizes start. */
export interface MemoryBasis {
  /** Where the memory of the second size comes from. `requested` is the request of a Pod that has no limit. */
  readonly memory: 'stated' | 'requested' | 'recommended';
  /** True if the plan gives `workload.hotData`. */
  readonly hasHotData: boolean;
  /** The plan's `observed.cacheHitRate`. Null if the reads are estimated. */
  readonly hitRate: number | null;
  /** True if the speed of TiKV's disks sets the limit, and reads take most of it. */
  readonly readsSetLimit: boolean;
}
