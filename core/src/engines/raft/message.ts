import { type LogEntry, noEntries } from './log/entry';
import type { RaftSnapshot } from './log/snapshot';

/**
 * The type of a Raft message, named as in etcd-io/raft without the prefix `Msg`. `Hup` starts an election, `Beat` makes
 * a leader send heartbeats, `Prop` proposes entries, `App` appends them, and `Snap` carries a snapshot. Every message
 * passes several `switch` statements, so for speed the values are numbers that the bundler inlines. Source:
 * etcd-io/raft raftpb/raft.proto.
 */
export enum MessageType {
  Hup,
  Beat,
  Prop,
  App,
  AppResp,
  Vote,
  VoteResp,
  Snap,
  Heartbeat,
  HeartbeatResp,
  Unreachable,
  SnapStatus,
  CheckQuorum,
  TransferLeader,
  TimeoutNow,
  ReadIndex,
  ReadIndexResp,
  PreVote,
  PreVoteResp,
  StorageAppend,
  StorageAppendResp,
  StorageApply,
  StorageApplyResp,
  ForgetLeader,
}

/** The id that means no node, for example no leader or no vote. */
export const none = 0;
/** The id of the local thread that writes the log, the term, the vote and snapshots. */
export const appendThread = -1;
/** The id of the local thread that applies committed entries. */
export const applyThread = -2;

/**
 * The `context` that marks a vote request as part of a leader transfer. Voters then grant it even if they have
 * recently heard from the leader (Ongaro's Raft thesis, §3.10).
 */
export const campaignTransfer = 'CampaignTransfer';

/**
 * A Raft message. All types share one shape, so that V8 sees one hidden class; unused fields are 0, false, null or
 * empty. Terms and indexes are non-negative integers.
 */
export interface RaftMessage {
  type: MessageType;
  to: number;
  from: number;
  /** The sender's term. It is 0 in messages that are valid in any term: proposals, reads and messages within one node. */
  term: number;
  /** The term of the entry at `index` or, in a rejection, of the entry at `rejectHint`. */
  logTerm: number;
  /**
   * A log index, whose meaning depends on the type:
   * - In an append, the index of the entry before `entries`.
   * - In a vote request, the index of the candidate's last entry.
   * - In a response to an append, the index of the acknowledged or rejected entry.
   */
  index: number;
  /** The sender's commit index. */
  commit: number;
  /** In a `StorageAppend`, the vote to persist. */
  vote: number;
  reject: boolean;
  /** The index at which the rejecting follower guesses that the logs agree. */
  rejectHint: number;
  entries: readonly LogEntry[];
  snapshot: RaftSnapshot | null;
  /** In a read, the requester's id for that read. In a vote request, `campaignTransfer` or null. */
  context: string | null;
  /** In a `StorageAppend` or `StorageApply`, the responses to send once the thread has done the work. */
  responses: readonly RaftMessage[];
  /**
   * The term of the entry at `commit`, in vote requests and their rejections. This field and those below exist only
   * in raft-rs, TiKV's port of etcd-io/raft.
   */
  commitTerm: number;
  /** The minimum index of a snapshot that the follower requests, or 0 if it requests none. */
  requestSnapshot: number;
  /** The election priority of the candidate. */
  priority: number;
}

const noMessages: readonly RaftMessage[] = [];

/** Returns a message with all other fields at their defaults. */
export function newMessage(type: MessageType, to: number): RaftMessage {
  return {
    type,
    to,
    from: none,
    term: 0,
    logTerm: 0,
    index: 0,
    commit: 0,
    vote: none,
    reject: false,
    rejectHint: 0,
    entries: noEntries,
    snapshot: null,
    context: null,
    responses: noMessages,
    commitTerm: 0,
    requestSnapshot: 0,
    priority: 0,
  };
}

/** Returns true for the ids of the append thread and the apply thread, which are not nodes. */
export function isLocalThread(id: number): boolean {
  return id === appendThread || id === applyThread;
}

/**
 * Returns true for types that only a node itself or its storage threads may send. Source: etcd-io/raft util.go,
 * isLocalMsg.
 */
export function isLocalType(type: MessageType): boolean {
  switch (type) {
    case MessageType.Hup:
    case MessageType.Beat:
    case MessageType.Unreachable:
    case MessageType.SnapStatus:
    case MessageType.CheckQuorum:
    case MessageType.StorageAppend:
    case MessageType.StorageAppendResp:
    case MessageType.StorageApply:
    case MessageType.StorageApplyResp:
      return true;
    default:
      return false;
  }
}

/** Returns true for responses, which are valid only from a member. Source: etcd-io/raft util.go, isResponseMsg. */
export function isResponseType(type: MessageType): boolean {
  switch (type) {
    case MessageType.AppResp:
    case MessageType.VoteResp:
    case MessageType.HeartbeatResp:
    case MessageType.Unreachable:
    case MessageType.ReadIndexResp:
    case MessageType.PreVoteResp:
    case MessageType.StorageAppendResp:
    case MessageType.StorageApplyResp:
      return true;
    default:
      return false;
  }
}
