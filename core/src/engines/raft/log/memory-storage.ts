import { type ConfState, emptyConfiguration } from '../membership/configuration';
import { countWithin, type LogEntry, noEntries } from './entry';
import type { RaftSnapshot } from './snapshot';
import { compacted, type HardState, type Storage, unavailable } from './storage';

/**
 * Keeps in memory what a Raft node would keep on disk: its log, its newest snapshot, its membership, and its hard
 * state (term, vote and commit index). Source: etcd-io/raft storage.go, MemoryStorage.
 */
export class MemoryStorage implements Storage {
  /** The index and term of the last entry that compaction has dropped. The stored entries follow it. */
  private baseIndex = 0;
  private baseTerm = 0;
  /** Null stands for an empty list, to save memory. */
  private storedEntries: LogEntry[] | null = null;
  private latestSnapshot: RaftSnapshot | null = null;
  private savedTerm = 0;
  private savedVote = 0;
  private savedCommit = 0;

  /** `confState` has the initial members of the group. It is empty by default. */
  constructor(public confState: ConfState = emptyConfiguration) {}

  get hardState(): HardState {
    return { term: this.savedTerm, vote: this.savedVote, commit: this.savedCommit };
  }

  saveHardState({ term, vote, commit }: HardState): void {
    this.savedTerm = term;
    this.savedVote = vote;
    this.savedCommit = commit;
  }

  get firstIndex(): number {
    return this.baseIndex + 1;
  }

  get lastIndex(): number {
    return this.baseIndex + (this.storedEntries === null ? 0 : this.storedEntries.length);
  }

  /**
   * Returns the term of an entry, or a negative code: `compacted` for an index before the log, `unavailable` for one
   * after it.
   */
  term(index: number): number {
    if (index === this.baseIndex) return this.baseTerm;
    if (index < this.baseIndex) return compacted;
    return this.storedEntries?.[index - this.baseIndex - 1]?.term ?? unavailable;
  }

  /** Returns the entries in `[from, to)` that fit in `maxBytes`, but at least one. */
  entries(from: number, to: number, maxBytes: number): readonly LogEntry[] {
    if (this.storedEntries === null) return noEntries;
    const start = from - this.firstIndex;
    const count = countWithin(this.storedEntries, start, to - this.firstIndex, maxBytes);
    return count === 0 ? noEntries : this.storedEntries.slice(start, start + count);
  }

  snapshot(): RaftSnapshot | null {
    return this.latestSnapshot;
  }

  /** Appends entries, replacing those at the same and later indexes. Skips entries that are already compacted. */
  append(entries: readonly LogEntry[]): void {
    if (entries.length === 0) return;
    if (this.storedEntries === null) this.storedEntries = [];
    const { storedEntries, firstIndex } = this;
    for (const entry of entries) {
      const position = entry.index - firstIndex;
      if (position < 0) continue;
      if (position > storedEntries.length) throw new RangeError(`entry ${entry.index} leaves a gap`);
      if (position < storedEntries.length) storedEntries.length = position;
      storedEntries.push(entry);
    }
  }

  /**
   * Replaces the log with a snapshot. If the snapshot is not newer than the stored one, does nothing and returns false.
   */
  applySnapshot(snapshot: RaftSnapshot): boolean {
    if (this.latestSnapshot !== null && snapshot.index <= this.latestSnapshot.index) return false;
    this.latestSnapshot = snapshot;
    this.confState = snapshot.confState;
    this.baseIndex = snapshot.index;
    this.baseTerm = snapshot.term;
    this.storedEntries = null;
    return true;
  }

  /** Stores a snapshot of the state machine, to be sent to followers that have fallen behind. */
  saveSnapshot(snapshot: RaftSnapshot): void {
    this.latestSnapshot = snapshot;
  }

  /** Drops the entries up to `index`. Returns false if that index is beyond the log or already compacted. */
  compact(index: number): boolean {
    if (index <= this.baseIndex || index > this.lastIndex) return false;
    this.baseTerm = this.term(index);
    this.storedEntries =
      index === this.lastIndex ? null : (this.storedEntries?.slice(index - this.baseIndex) ?? null);
    this.baseIndex = index;
    return true;
  }
}
