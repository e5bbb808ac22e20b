import type { RaftSettings } from '../settings';
import { type LogEntry, noEntries } from './entry';
import type { RaftSnapshot } from './snapshot';

/** A received snapshot that replaces the log and is not durable yet. */
export interface ArrivingSnapshot {
  readonly snapshot: RaftSnapshot;
  /** True if the snapshot has been handed out to be written. */
  readonly inProgress: boolean;
}

/**
 * The end of a Raft log that is not known to be on disk ("stable"): the entries from the index `offset` on, possibly
 * after a snapshot. They are handed out to the application to be written, and kept until the write is acknowledged.
 * If `offset` is below the end of storage, the next write truncates storage. Source: etcd-io/raft log_unstable.go.
 */
export class Unstable {
  arriving: ArrivingSnapshot | null = null;
  /**
   * The unstable entries, or null if there are none. `tail[i]` has the index `offset + i`. This class mutates the
   * array, so it hands out copies to be written.
   */
  protected tail: LogEntry[] | null = null;
  /** The entries below this index have been handed out to be written. */
  offsetInProgress: number;

  constructor(
    readonly id: number,
    /** The settings of the Raft node `id`. The field is mutable because the node can change its election priority. */
    public settings: RaftSettings,
    public offset: number,
  ) {
    this.offsetInProgress = offset;
  }

  get snapshot(): RaftSnapshot | null {
    return this.arriving === null ? null : this.arriving.snapshot;
  }

  get unstableEntries(): readonly LogEntry[] {
    return this.tail ?? noEntries;
  }

  get hasUnstableEntries(): boolean {
    return this.tail !== null;
  }

  /** True if some entries have not been handed out to be written. */
  get hasNextUnstableEntries(): boolean {
    return this.tail !== null && this.offset + this.tail.length > this.offsetInProgress;
  }

  /** The first index after the snapshot, or undefined if there is no snapshot. */
  get unstableFirstIndex(): number | undefined {
    return this.arriving === null ? undefined : this.arriving.snapshot.index + 1;
  }

  /** The index of the last unstable entry or else of the snapshot. Undefined if there is neither. */
  get unstableLastIndex(): number | undefined {
    return this.tail === null ? this.snapshot?.index : this.offset + this.tail.length - 1;
  }

  /** Returns the term at an index, or undefined if neither the unstable entries nor the snapshot have that index. */
  unstableTerm(index: number): number | undefined {
    if (index < this.offset) {
      const { snapshot } = this;
      return snapshot?.index === index ? snapshot.term : undefined;
    }
    return this.tail === null ? undefined : this.tail[index - this.offset]?.term;
  }

  /** Returns the entries that have not been handed out to be written. */
  nextUnstableEntries(): readonly LogEntry[] {
    return this.hasNextUnstableEntries && this.tail !== null
      ? this.tail.slice(this.offsetInProgress - this.offset)
      : noEntries;
  }

  /** The snapshot, if it has not been handed out to be written. */
  get nextSnapshot(): RaftSnapshot | null {
    return this.arriving === null || this.arriving.inProgress ? null : this.arriving.snapshot;
  }

  /** Marks all entries and the snapshot as handed out to be written. */
  acceptUnstable(): void {
    if (this.tail !== null) this.offsetInProgress = this.offset + this.tail.length;
    if (this.arriving !== null) this.arriving = { snapshot: this.arriving.snapshot, inProgress: true };
  }

  /** Marks the entries up to (index, term) as durable, unless that entry has been replaced in the meantime. */
  stableTo(index: number, term: number): void {
    const { id } = this;
    const unstableTerm = this.unstableTerm(index);
    if (unstableTerm === undefined) {
      this.settings.observer?.({ id, kind: 'stable-unknown', index });
    } else if (index < this.offset) {
      this.settings.observer?.({ id, kind: 'stable-is-snapshot', index });
    } else if (unstableTerm !== term) {
      this.settings.observer?.({ id, kind: 'stable-mismatch', index, term, unstableTerm });
    } else {
      this.dropTo(index);
    }
  }

  /** Marks the snapshot at `index` as durable, unless another has replaced it in the meantime. */
  stableSnapshotTo(index: number): void {
    if (this.snapshot?.index === index) this.arriving = null;
  }

  /** Discards the unstable entries and restarts from a snapshot. */
  protected restartFrom(snapshot: RaftSnapshot): void {
    this.offset = snapshot.index + 1;
    this.offsetInProgress = this.offset;
    this.tail = null;
    this.arriving = { snapshot, inProgress: false };
  }

  /** Appends entries, replacing those at the same and later indexes. */
  truncateAndAppend(entries: readonly LogEntry[]): void {
    const from = entries[0]?.index;
    if (from === undefined) return;
    const { id, tail } = this;
    const count = tail === null ? 0 : tail.length;
    if (from === this.offset + count) {
      if (tail === null) this.tail = entries.slice();
      else for (const entry of entries) tail.push(entry);
      return;
    }
    if (tail === null || from <= this.offset) {
      this.settings.observer?.({ id, kind: 'unstable-replaced', from });
      this.tail = entries.slice();
      this.offset = from;
      this.offsetInProgress = from;
      return;
    }
    this.settings.observer?.({ id, kind: 'unstable-truncated', from });
    tail.length = from - this.offset;
    for (const entry of entries) tail.push(entry);
    if (this.offsetInProgress > from) this.offsetInProgress = from;
  }

  /** Drops the entries up to and including `index`, which storage now has. */
  private dropTo(index: number): void {
    const { tail } = this;
    const count = index + 1 - this.offset;
    if (tail === null || count >= tail.length) this.tail = null;
    else tail.splice(0, count);
    this.offset = index + 1;
    if (this.offsetInProgress < this.offset) this.offsetInProgress = this.offset;
  }
}
