import type { ConfState } from '../membership/configuration';
import type { LogEntry } from './entry';
import type { RaftSnapshot } from './snapshot';

/**
 * The state that must survive a restart. Responses that depend on it wait until it is durable (Ongaro's Raft thesis,
 * §3.8).
 */
export interface HardState {
  readonly term: number;
  /** The id of the candidate that got this node's vote in `term`, or 0. */
  readonly vote: number;
  /** The highest log index that is known to be committed. */
  readonly commit: number;
}

/** Returned instead of a term if the entry has been compacted into a snapshot. */
export const compacted = -1;
/** Returned instead of a term if the entry does not exist yet. */
export const unavailable = -2;

/**
 * The durable state of a Raft node. The Raft engine only reads it, and the application writes it. Source:
 * etcd-io/raft storage.go, Storage.
 */
export interface Storage {
  readonly hardState: HardState;
  /** The members of the group. */
  readonly confState: ConfState;
  readonly firstIndex: number;
  /** The index of the last entry, or `firstIndex - 1` if there are no entries. */
  readonly lastIndex: number;
  /** Returns the term at an index from `firstIndex - 1` to `lastIndex`, or else `compacted` or `unavailable`. */
  term(index: number): number;
  /**
   * Returns the entries in `[from, to)` that fit in `maxBytes` when encoded, but at least one. The range must be in
   * the log.
   */
  entries(from: number, to: number, maxBytes: number): readonly LogEntry[];
  /** Returns the newest snapshot, or null if none is available now. Raft then asks again later. */
  snapshot(): RaftSnapshot | null;
}
