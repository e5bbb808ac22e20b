import type { CommitGroups } from './group-commit';
import type { Entry } from './log/entry';
import { RaftLog } from './log/log';
import type { Snapshot } from './log/snapshot';
import { type Configuration, emptyConfiguration } from './membership/configuration';
import { type Message, none } from './message';
import type { ReadQueue, ReadState } from './reads';
import { Role } from './role';
import { Tracker } from './tracker/tracker';

/** The state that only a leader has: the members' progress and pending work. It is discarded when the node steps down. */
export class Leadership extends Tracker {
  heartbeatElapsed = 0;
  /** The target of a running leadership transfer, or `none` (thesis 3.10). */
  transferee = none;
  /** The last index that may hold a membership change. No new change is accepted until this index is applied. */
  pendingConfIndex = 0;
  /** A lower estimate of the payload bytes that are appended but not yet applied. */
  uncommittedBytes = 0;
  /** The reads that wait for a quorum, or for the first commit of the term. */
  reads: ReadQueue | null = null;
  /** raft-rs: the members that requested a snapshot, with the minimum index that each needs. */
  snapshotRequests: Map<number, number> | null = null;
}

/** An append that has not been sent yet. `entries` is the same array as in `message`, so entries can be added. */
export interface UnsentAppend {
  readonly message: Message;
  readonly entries: Entry[];
}

/** The messages and read states that a node has produced since the last `Ready`. */
export class Outbox {
  /** raft-rs: the appends to which more entries may be added. */
  private unsent: UnsentAppend[] | null = null;
  /** The messages that may be sent at once. */
  messages: Message[] = [];
  /** The messages that may be sent, or stepped locally, only after the currently unstable state is durable. */
  afterAppend: Message[] = [];
  readStates: ReadState[] = [];

  addUnsent(append: UnsentAppend): void {
    if (this.unsent === null) this.unsent = [append];
    else this.unsent.push(append);
  }

  /** Returns the last unsent append to a member, if there is one. */
  unsentTo(id: number): UnsentAppend | undefined {
    if (this.unsent === null) return undefined;
    for (let at = this.unsent.length - 1; at >= 0; at--) {
      const append = this.unsent[at];
      if (append?.message.to === id) return append;
    }
    return undefined;
  }
}

/** The work of the last `Ready` that `advance` will acknowledge, if storage writes are synchronous. */
export interface Acknowledgement {
  /** The node's responses to itself. */
  readonly own: readonly Message[];
  readonly term: number;
  /** The index of the last entry that will be durable, or 0 if there is none. */
  readonly stableIndex: number;
  readonly stableTerm: number;
  readonly snapshot: Snapshot | null;
  /** The index of the last entry that will be applied, or 0 if there is none. */
  readonly appliedIndex: number;
  readonly appliedBytes: number;
  readonly appliedPayloadBytes: number;
}

/** The node's state for DR Auto-Sync. While it is enabled, a commit needs two groups of stores. */
export interface GroupCommit {
  readonly enabled: boolean;
  readonly groups: CommitGroups;
}

/** The state that raft-rs adds to etcd-io/raft. Most nodes share one default object. */
export interface Extras {
  /** The minimum index of the snapshot that this node requests, or 0 if it requests none. */
  readonly requestedSnapshot: number;
  readonly groupCommit: GroupCommit | null;
}

const noExtras: Extras = { requestedSnapshot: 0, groupCommit: null };

/**
 * The state of one member of a Raft group. Only the functions in this folder mutate it. It is kept small, because
 * there may be a hundred thousand groups: it is one object with its log, and fields that an idle follower does not
 * need are null. Source: etcd-io/raft raft.go, raft, and rawnode.go.
 */
export class RaftNode extends RaftLog {
  term = 0;
  vote = none;
  lead = none;
  role = Role.Follower;
  /** The ticks since the last message from the leader or, on a leader, since its last quorum check. */
  electionElapsed = 0;
  /** The randomised timeout in ticks. It is drawn again on every change of role or term. */
  electionTimeout = 0;
  configuration: Configuration = emptyConfiguration;
  leadership: Leadership | null = null;
  /** The responses to this node's current election, including its own vote. */
  votes: Map<number, boolean> | null = null;
  outbox: Outbox | null = null;
  acknowledgement: Acknowledgement | null = null;
  /** The state that the last `Ready` reported. `acceptedSoftState` is a value of `softState`. */
  acceptedTerm = 0;
  acceptedVote = none;
  acceptedCommit = 0;
  acceptedSoftState = none;
  extras: Extras = noExtras;

  /** The node itself, viewed as its log. */
  get log(): RaftLog {
    return this;
  }

  /** True if the node may campaign: it is a voter and has no pending snapshot. */
  get promotable(): boolean {
    return this.configuration.electors.includes(this.id) && !this.hasSnapshot;
  }

  /** The leader and the role packed into one number, for detecting a change. */
  get softState(): number {
    return this.lead * 4 + this.role;
  }
}
