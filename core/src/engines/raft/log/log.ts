import type { LogSummary } from '../events';
import type { RaftSettings } from '../settings';
import { countWithin, EntryType, type LogEntry, noEntries } from './entry';
import type { RaftSnapshot } from './snapshot';
import { compacted, type Storage, unavailable } from './storage';
import { Unstable } from './unstable';

/** A result of `maybeAppend`: the entry before the new ones does not match. */
export const noMatch = -1;
/** A result of `maybeAppend`: the append would overwrite a committed entry, so the log was not changed. */
export const overwritesCommitted = -2;

/**
 * A Raft log: the entries in storage, followed by the unstable entries, which are not on disk yet. Committed entries
 * are "handed out" to the application, which applies and then acknowledges them. Source: etcd-io/raft log.go.
 * `Unstable` is a base class rather than a field, to save one object in each of up to 100,000 groups. It provides:
 * - `tail`: the unstable entries, which start at the index `offset`.
 * - `arriving`: a received snapshot that is not on disk yet.
 */
export class RaftLog extends Unstable {
  /** The greatest index that a quorum is known to hold. */
  committed: number;
  /** The greatest index that was handed out to be applied. */
  applying: number;
  /** The greatest index that is known to be applied. Invariant: applied ≤ applying ≤ committed ≤ last index. */
  applied: number;
  /** The encoded size of the entries between `applied` and `applying`. */
  applyingBytes = 0;
  /** True if no more entries are handed out until the application acknowledges some. */
  applyingPaused = false;

  constructor(
    id: number,
    settings: RaftSettings,
    readonly storage: Storage,
  ) {
    super(id, settings, storage.lastIndex + 1);
    this.committed = storage.firstIndex - 1;
    this.applying = this.committed;
    this.applied = this.committed;
  }

  get firstIndex(): number {
    return this.arriving === null ? this.storage.firstIndex : this.arriving.snapshot.index + 1;
  }

  get lastIndex(): number {
    if (this.tail !== null) return this.offset + this.tail.length - 1;
    return this.arriving === null ? this.storage.lastIndex : this.arriving.snapshot.index;
  }

  get lastTerm(): number {
    return this.termAt(this.lastIndex);
  }

  /** Returns the term at an index. If it is not known, returns one of the negative codes `compacted` and `unavailable`. */
  termAt(index: number): number {
    const term = this.unstableTerm(index);
    if (term !== undefined) return term;
    if (index + 1 < this.firstIndex) return compacted;
    return index > this.lastIndex ? unavailable : this.storage.term(index);
  }

  /** Returns the term at an index, or 0 if it is not known. */
  termOrZero(index: number): number {
    return Math.max(0, this.termAt(index));
  }

  matches(index: number, term: number): boolean {
    return this.termAt(index) === term;
  }

  /** Returns true if another log, given by its last entry, is at least as up to date as this one (Raft paper, §5.4.1). */
  isUpToDate(lastIndex: number, lastTerm: number): boolean {
    const ownLastTerm = this.lastTerm;
    return lastTerm > ownLastTerm || (lastTerm === ownLastTerm && lastIndex >= this.lastIndex);
  }

  /** Appends entries, which must begin after the committed ones. */
  append(entries: readonly LogEntry[]): void {
    this.truncateAndAppend(entries);
  }

  /**
   * Appends a leader's entries if this log has the entry before them, at `index` with `term`, and adopts the leader's
   * commit index. Returns the last new index, `noMatch` or `overwritesCommitted`. Source: etcd-io/raft log.go,
   * maybeAppend; Raft paper, §5.3.
   */
  maybeAppend(index: number, term: number, committed: number, entries: readonly LogEntry[]): number {
    if (!this.matches(index, term)) return noMatch;
    const conflictIndex = this.findConflict(entries);
    if (conflictIndex !== 0) {
      if (conflictIndex <= this.committed) return overwritesCommitted;
      const presentCount = conflictIndex - index - 1;
      this.append(presentCount === 0 ? entries : entries.slice(presentCount));
    }
    const lastNewIndex = index + entries.length;
    this.commitTo(Math.min(committed, lastNewIndex));
    return lastNewIndex;
  }

  /** Returns the index of the first entry that is new or conflicts with the log, or 0 if the log has all of them. */
  findConflict(entries: readonly LogEntry[]): number {
    const { lastIndex } = this;
    for (const { index, term } of entries) {
      if (index > lastIndex) return index;
      const existing = this.termAt(index);
      if (existing === term) continue;
      const { id } = this;
      const existingTerm = Math.max(0, existing);
      this.settings.observer?.({ id, kind: 'conflict', index, existingTerm, conflictingTerm: term });
      return index;
    }
    return 0;
  }

  /**
   * Searches backwards from `index` for an entry whose term is at most `term` or unknown, and returns its index. If
   * another log has `term` at `index`, the two logs cannot match beyond the result. Source: etcd-io/raft log.go,
   * findConflictByTerm.
   */
  findConflictByTerm(index: number, term: number): number {
    for (let candidate = index; candidate > 0; candidate--)
      if (this.termAt(candidate) <= term) return candidate;
    return 0;
  }

  /** Advances the commit index, and never lowers it. Returns false without a change if `index` is beyond the log. */
  commitTo(index: number): boolean {
    if (index <= this.committed) return true;
    if (index > this.lastIndex) return false;
    this.committed = index;
    return true;
  }

  /**
   * Commits up to `index` if that entry has this term, and returns true if it did. A leader passes its own term,
   * because a majority of copies does not make an entry of an older term safe (Raft paper, §5.4.2).
   */
  maybeCommit(index: number, term: number): boolean {
    if (index <= this.committed || term === 0 || this.termAt(index) !== term) return false;
    this.committed = index;
    return true;
  }

  /** Checks whether the entries in `[from, to)` can be read. */
  checkBounds(from: number, to: number): 'ok' | 'compacted' | 'out-of-bounds' {
    if (from > to) return 'out-of-bounds';
    if (from < this.firstIndex) return 'compacted';
    return to > this.lastIndex + 1 ? 'out-of-bounds' : 'ok';
  }

  /**
   * Returns the entries in `[from, to)` that fit in `maxBytes` when encoded, but at least one. Returns null if the
   * first is compacted, and throws if the range is beyond the log.
   */
  slice(from: number, to: number, maxBytes: number): readonly LogEntry[] | null {
    const bounds = this.checkBounds(from, to);
    if (bounds === 'compacted') return null;
    if (bounds === 'out-of-bounds') throw new RangeError(`entries ${from} to ${to} are not in the log`);
    if (from === to) return noEntries;
    const { tail, offset } = this;
    if (from >= offset)
      return tail === null ? noEntries : sliceWithin(tail, from - offset, to - offset, maxBytes);
    const storedEntries = this.storage.entries(from, Math.min(to, offset), maxBytes);
    if (to <= offset || storedEntries.length < offset - from || tail === null) return storedEntries;
    const combined = [...storedEntries, ...tail.slice(0, to - offset)];
    return sliceWithin(combined, 0, combined.length, maxBytes);
  }

  /** Returns the entries from `from` to the end of the log, limited as in `slice`. */
  entriesFrom(from: number, maxBytes: number): readonly LogEntry[] | null {
    const { lastIndex } = this;
    return from > lastIndex ? noEntries : this.slice(from, lastIndex + 1, maxBytes);
  }

  /** Returns the snapshot that is being installed, or else the one in storage. */
  newestSnapshot(): RaftSnapshot | null {
    return this.snapshot ?? this.storage.snapshot();
  }

  /** True if a snapshot is waiting to be installed. */
  get hasSnapshot(): boolean {
    return this.arriving !== null;
  }

  /** Replaces the whole log with a snapshot. */
  restore(snapshot: RaftSnapshot): void {
    const { id } = this;
    const { index, term } = snapshot;
    this.settings.observer?.({ id, kind: 'restoring', log: this.summary(), index, term });
    this.committed = index;
    this.restartFrom(snapshot);
  }

  /**
   * Returns the last committed index that may be applied. `maxUnpersisted`, here and below, is how many entries may be applied
   * before they are on this node's disk.
   */
  maxAppliable(maxUnpersisted: number): number {
    return Math.min(this.committed, this.offset - 1 + maxUnpersisted);
  }

  /** Returns true if there are entries to apply. Returns false while a snapshot is pending, because that comes first. */
  hasNextCommitted(maxUnpersisted: number): boolean {
    return (
      !this.applyingPaused && this.arriving === null && this.applying < this.maxAppliable(maxUnpersisted)
    );
  }

  /** Returns the next entries to apply, within the byte limit. */
  nextCommitted(maxUnpersisted: number): readonly LogEntry[] {
    if (!this.hasNextCommitted(maxUnpersisted)) return noEntries;
    const limit = this.settings.maxApplyingBytes - this.applyingBytes;
    return this.slice(this.applying + 1, this.maxAppliable(maxUnpersisted) + 1, limit) ?? noEntries;
  }

  /**
   * Records that entries up to `index` were handed out. If they reached the byte limit or were cut short by it,
   * pauses until they are acknowledged.
   */
  acceptApplying(index: number, bytes: number, maxUnpersisted: number): void {
    this.applying = index;
    this.applyingBytes += bytes;
    this.applyingPaused =
      this.applyingBytes >= this.settings.maxApplyingBytes || index < this.maxAppliable(maxUnpersisted);
  }

  /** Records that entries up to `index` are applied. Returns false without a change unless applied ≤ `index` ≤ committed. */
  appliedTo(index: number, bytes: number): boolean {
    if (index > this.committed || index < this.applied) return false;
    this.applied = index;
    this.applying = Math.max(this.applying, index);
    this.applyingBytes = Math.max(0, this.applyingBytes - bytes);
    this.applyingPaused = this.applyingBytes >= this.settings.maxApplyingBytes;
    return true;
  }

  /** Returns true if the committed entries in `(from, to]` include a membership change. */
  hasConfChange(from: number, to: number): boolean {
    const first = Math.max(from + 1, this.firstIndex);
    if (first > to) return false;
    const entries = this.slice(first, to + 1, Number.POSITIVE_INFINITY) ?? noEntries;
    return entries.some(({ type }) => type !== EntryType.Normal);
  }

  private summary(): LogSummary {
    const { committed, applied, applying, offset, offsetInProgress } = this;
    return {
      committed,
      applied,
      applying,
      offset,
      offsetInProgress,
      unstableEntries: this.unstableEntries.length,
    };
  }
}

/** Returns a copy of the entries in `[from, to)` that fit in `maxBytes`, with a fast path for a single entry. */
function sliceWithin(
  entries: readonly LogEntry[],
  from: number,
  to: number,
  maxBytes: number,
): readonly LogEntry[] {
  const count = countWithin(entries, from, to, maxBytes);
  const soleEntry = count === 1 ? entries[from] : undefined;
  return soleEntry === undefined ? entries.slice(from, from + count) : [soleEntry];
}
