import type { ConfState } from '../membership/configuration';

/**
 * The state machine at `index`. A follower needs a snapshot if the leader has compacted entries that the follower
 * lacks.
 */
export interface RaftSnapshot {
  readonly index: number;
  readonly term: number;
  /** The membership as of `index`. */
  readonly confState: ConfState;
  /** The state machine's data, which is opaque to Raft. */
  readonly data: unknown;
}
