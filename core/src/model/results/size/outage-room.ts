import type { Words } from '../../../base/messages/rendered';

/** How long TiKV stores may be absent before the Raft log that is kept for them fills another disk, from today's fill. */
export interface OutageRoom {
  /** The level of the absent domain, such as `machine` or `zone`. Null for the stores that are down already. */
  readonly level: string | null;
  /** The time until the first store refuses writes, by the middle estimates. */
  readonly fullMs: number;
  /** The same with the most writes and the worst compression that the estimates allow. */
  readonly earliestMs: number;
  readonly sentence: Words;
}
