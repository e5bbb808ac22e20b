import { Inflights } from './inflights';

/** How a Raft leader sends its log to a follower. */
export enum ProgressState {
  /** One append, a "probe", is sent at a time, until it is known where the logs agree. */
  Probe,
  /** Appends are sent without waiting for acknowledgements. */
  Replicate,
  /** No appends are sent, because a snapshot is in flight. */
  Snapshot,
}

/**
 * The limits of the window: the appends that were sent to one follower and are not acknowledged yet ("in flight"). A
 * byte limit of 0 means no limit.
 */
export interface WindowLimits {
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
}

/** The bits of `MemberProgress.flags`. Three booleans share one number to save memory, since every leader tracks every member. */
const learnerBit = 1;
const activeBit = 2;
const pausedBit = 4;

/** A leader's view of one member, which may be the leader itself. Source: etcd-io/raft tracker/progress.go. */
export class MemberProgress {
  /** The last index up to which the logs are known to agree. It is always less than `next`. */
  match = 0;
  /** The index of the next entry to send. Entries between `match` and `next` are in flight. */
  next: number;
  /** The last commit index that was sent, in an append or a heartbeat. */
  sentCommit = 0;
  state = ProgressState.Probe;
  /** The index of the snapshot in flight, or 0 if there is none. */
  pendingSnapshot = 0;
  private flags = 0;
  /** The appends in flight in the `Replicate` state. Null if there are none. */
  private inflights: Inflights | null = null;

  constructor(
    readonly id: number,
    next: number,
    isLearner: boolean,
  ) {
    this.next = next;
    this.isLearner = isLearner;
  }

  get isLearner(): boolean {
    return (this.flags & learnerBit) !== 0;
  }

  set isLearner(value: boolean) {
    this.flags = value ? this.flags | learnerBit : this.flags & ~learnerBit;
  }

  /** True if the member has responded since the last quorum check. */
  get recentActive(): boolean {
    return (this.flags & activeBit) !== 0;
  }

  set recentActive(value: boolean) {
    this.flags = value ? this.flags | activeBit : this.flags & ~activeBit;
  }

  /** True if sending is paused until an acknowledgement or a heartbeat response arrives. */
  get flowPaused(): boolean {
    return (this.flags & pausedBit) !== 0;
  }

  set flowPaused(value: boolean) {
    this.flags = value ? this.flags | pausedBit : this.flags & ~pausedBit;
  }

  get inflightCount(): number {
    return this.inflights === null ? 0 : this.inflights.count;
  }

  get inflightBytes(): number {
    return this.inflights === null ? 0 : this.inflights.bytes;
  }

  isWindowFull({ maxInflightMessages, maxInflightBytes }: WindowLimits): boolean {
    return this.inflights === null
      ? maxInflightMessages === 0
      : this.inflights.isFull(maxInflightMessages, maxInflightBytes);
  }

  get isPaused(): boolean {
    return this.flowPaused || this.state === ProgressState.Snapshot;
  }

  becomeProbe(): void {
    const snapshotIndex = this.state === ProgressState.Snapshot ? this.pendingSnapshot : 0;
    this.enter(ProgressState.Probe);
    this.next = Math.max(this.match, snapshotIndex) + 1;
    this.lowerSentCommit();
  }

  becomeReplicate(): void {
    this.enter(ProgressState.Replicate);
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.enter(ProgressState.Snapshot);
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.sentCommit = index;
  }

  /** Records that entries from `next` on were sent. Pauses the flow after a probe, or if the window is full. */
  recordSent(count: number, bytes: number, limits: WindowLimits): void {
    if (this.state === ProgressState.Probe) {
      if (count > 0) this.flowPaused = true;
      return;
    }
    if (count > 0) {
      this.next += count;
      this.addInflight(this.next - 1, bytes);
    }
    this.flowPaused = this.isWindowFull(limits);
  }

  /** Adds an append whose last entry is `index` to the window. */
  addInflight(index: number, bytes: number): void {
    if (this.inflights === null) this.inflights = new Inflights(index, bytes);
    else this.inflights.add(index, bytes);
  }

  /** Removes the appends up to `index` from the window. */
  freeTo(index: number): void {
    if (this.inflights?.freeTo(index) === 0) this.inflights = null;
  }

  /**
   * Returns true if sending `commit` can raise the follower's commit index. A follower cannot commit beyond the entries
   * that were sent to it.
   */
  canBumpCommit(commit: number): boolean {
    return commit > this.sentCommit && this.sentCommit < this.next - 1;
  }

  /** Records an acknowledgement up to `index`. Returns false if it is outdated. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.flowPaused = false;
    return true;
  }

  /**
   * Lowers `next` after the follower has rejected an append. `rejectedIndex` is the index before that append's
   * entries, and `hintIndex` is where the follower guesses that the logs agree. Returns false if the rejection is
   * outdated. Source: etcd-io/raft tracker/progress.go, MaybeDecrTo.
   */
  maybeDecrease(rejectedIndex: number, hintIndex: number): boolean {
    if (this.state === ProgressState.Replicate) {
      if (rejectedIndex <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (this.next - 1 !== rejectedIndex) return false;
      this.next = Math.max(Math.min(rejectedIndex, hintIndex + 1), this.match + 1);
      this.flowPaused = false;
    }
    this.lowerSentCommit();
    return true;
  }

  private enter(state: ProgressState): void {
    this.flowPaused = false;
    this.pendingSnapshot = 0;
    this.state = state;
    this.inflights = null;
  }

  /** Limits `sentCommit` to the entries before `next`, because the follower may not have received the later ones. */
  private lowerSentCommit(): void {
    if (this.sentCommit > this.next - 1) this.sentCommit = this.next - 1;
  }
}
