import { type ConfState, emptyConfiguration } from '../membership/configuration';
import { countWithin, type Entry, noEntries } from './entry';
import type { Snapshot } from './snapshot';
import { compacted, type HardState, type Storage, unavailable } from './storage';

/** An in-memory storage for a node, with a small footprint. Source: etcd-io/raft storage.go, MemoryStorage. */
export class MemoryStorage implements Storage {
  /** The index and term of the last compacted entry, just before the first held one. */
  private baseIndex = 0;
  private baseTerm = 0;
  private held: Entry[] | null = null;
  private latest: Snapshot | null = null;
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
    return this.baseIndex + (this.held === null ? 0 : this.held.length);
  }

  term(index: number): number {
    if (index === this.baseIndex) return this.baseTerm;
    if (index < this.baseIndex) return compacted;
    return this.held?.[index - this.baseIndex - 1]?.term ?? unavailable;
  }

  entries(from: number, to: number, maxBytes: number): readonly Entry[] {
    if (this.held === null) return noEntries;
    const start = from - this.firstIndex;
    const count = countWithin(this.held, start, to - this.firstIndex, maxBytes);
    return count === 0 ? noEntries : this.held.slice(start, start + count);
  }

  snapshot(): Snapshot | null {
    return this.latest;
  }

  /** Appends entries, replacing those at the same and later indexes. Skips entries that are already compacted. */
  append(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    if (this.held === null) this.held = [];
    const { held, firstIndex } = this;
    for (const entry of entries) {
      const at = entry.index - firstIndex;
      if (at < 0) continue;
      if (at > held.length) throw new RangeError(`entry ${entry.index} leaves a gap`);
      if (at < held.length) held.length = at;
      held.push(entry);
    }
  }

  /** Replaces the log with a snapshot. Returns false without a change unless it is newer than the stored snapshot. */
  applySnapshot(snapshot: Snapshot): boolean {
    if (this.latest !== null && snapshot.index <= this.latest.index) return false;
    this.latest = snapshot;
    this.confState = snapshot.confState;
    this.baseIndex = snapshot.index;
    this.baseTerm = snapshot.term;
    this.held = null;
    return true;
  }

  /** Stores a snapshot of the state machine, to be sent to followers that have fallen behind. */
  saveSnapshot(snapshot: Snapshot): void {
    this.latest = snapshot;
  }

  /** Drops the entries up to `index`. Returns false if that index is beyond the log or already compacted. */
  compact(index: number): boolean {
    if (index <= this.baseIndex || index > this.lastIndex) return false;
    this.baseTerm = this.term(index);
    this.held = index === this.lastIndex ? null : (this.held?.slice(index - this.baseIndex) ?? null);
    this.baseIndex = index;
    return true;
  }
}
