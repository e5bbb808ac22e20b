/**
 * Defines the state of a Raft node. A node does no I/O. Instead, the application regularly fetches a `Ready`: a batch
 * of entries to write or apply, and of messages to send. The design follows etcd-io/raft, with additions from raft-rs.
 */

import type { CommitGroups } from './group-commit';
import type { LogEntry } from './log/entry';
import { RaftLog } from './log/log';
import type { RaftSnapshot } from './log/snapshot';
import { type Configuration, emptyConfiguration } from './membership/configuration';
import { none, type RaftMessage } from './message';
import type { ReadQueue, ReadState } from './reads';
import { RaftRole } from './role';
import { Tracker } from './tracker/tracker';

/**
 * The state that only a leader has: each member's replication progress, from `Tracker`, and the pending operations.
 * It is discarded when the node steps down.
 */
export class Leadership extends Tracker {
  /** The ticks since the last heartbeat was sent. */
  heartbeatElapsed = 0;
  /** The target of a running leadership transfer, or `none` (Ongaro's Raft thesis, §3.10). */
  transferee = none;
  /** The last index that may hold a membership change. No new change is accepted until this index is applied. */
  pendingConfIndex = 0;
  /** The payload bytes that are appended but not yet applied. The count may be too low. */
  uncommittedBytes = 0;
  /** The reads that wait for a quorum, or for the first commit of the term. */
  reads: ReadQueue | null = null;
  /** The members that requested a snapshot, with the minimum index that each needs (raft-rs only). */
  snapshotRequests: Map<number, number> | null = null;
}

/** An append that has not been sent yet. `entries` is the same array as in `message`, so entries can be added. */
export interface UnsentAppend {
  readonly message: RaftMessage;
  readonly entries: LogEntry[];
}

/** The messages and the answers to reads that a node has produced since the last `Ready`. */
export class Outbox {
  /** The appends to which more entries may be added (raft-rs only). */
  private unsent: UnsentAppend[] | null = null;
  /** The messages that may be sent at once. */
  messages: RaftMessage[] = [];
  /** The messages that must wait until the node's latest entries, term and vote are on disk. Some are to the node itself. */
  afterAppend: RaftMessage[] = [];
  readStates: ReadState[] = [];

  addUnsent(append: UnsentAppend): void {
    if (this.unsent === null) this.unsent = [append];
    else this.unsent.push(append);
  }

  /** Returns the last unsent append to a member, if there is one. */
  unsentTo(id: number): UnsentAppend | undefined {
    if (this.unsent === null) return undefined;
    for (let index = this.unsent.length - 1; index >= 0; index--) {
      const append = this.unsent[index];
      if (append?.message.to === id) return append;
    }
    return undefined;
  }
}

/**
 * What the last `Ready` asked the application to write and apply. With synchronous storage writes, the node keeps this
 * record until the application reports completion by calling `advance`.
 */
export interface Acknowledgement {
  /** The node's responses to itself. */
  readonly selfResponses: readonly RaftMessage[];
  readonly term: number;
  /** The index of the last entry that will be durable, or 0 if there is none. */
  readonly stableIndex: number;
  readonly stableTerm: number;
  readonly snapshot: RaftSnapshot | null;
  /** The index of the last entry that will be applied, or 0 if there is none. */
  readonly appliedIndex: number;
  readonly appliedBytes: number;
  readonly appliedPayloadBytes: number;
}

/** The state of group commit. While it is enabled, a commit needs voters from two commit groups, such as two zones. */
export interface GroupCommit {
  readonly enabled: boolean;
  readonly groups: CommitGroups;
}

/** The state of the features that only raft-rs has. Most nodes share one default object. */
export interface RaftRsState {
  /** The minimum index of the snapshot that this node requests, or 0 if it requests none. */
  readonly requestedSnapshot: number;
  readonly groupCommit: GroupCommit | null;
}

const noExtras: RaftRsState = { requestedSnapshot: 0, groupCommit: null };

/**
 * The state of one member of a Raft group. Only the functions in this folder mutate it. There may be a hundred
 * thousand groups, so this class saves memory: it extends `RaftLog` instead of holding a log, and fields that an idle
 * follower does not need are null. Source: etcd-io/raft raft.go, raft, and rawnode.go.
 */
export class RaftNode extends RaftLog {
  term = 0;
  vote = none;
  /** The id of the leader that this node knows, or `none`. */
  lead = none;
  role = RaftRole.Follower;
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
  /** The `accepted…` fields hold what the last `Ready` reported, so that the next one can tell what has changed. */
  acceptedTerm = 0;
  acceptedVote = none;
  acceptedCommit = 0;
  acceptedSoftState = none;
  extras: RaftRsState = noExtras;

  /** The node itself, viewed as its log. */
  get log(): RaftLog {
    return this;
  }

  /** True if the node may campaign: it is a voter and has no pending snapshot. */
  get promotable(): boolean {
    return this.configuration.electors.includes(this.id) && !this.hasSnapshot;
  }

  /** The leader's id and the role, packed into one number for detecting a change. There are four roles. */
  get softState(): number {
    return this.lead * 4 + this.role;
  }
}
