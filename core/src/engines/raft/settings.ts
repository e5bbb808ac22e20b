import { mib } from '../../base/units/factors';
import type { Observer } from './events';

/**
 * The settings of Raft nodes, the members of Raft groups. Any number of nodes can share one object. Sizes are in
 * bytes, and times in ticks. "raft-rs" marks a setting that TiKV's Raft library adds to those of etcd-io/raft.
 */
export interface RaftSettings {
  /**
   * The length of the leader's lease. For this long after a message from its leader, a follower rejects all vote
   * requests. The quorum check runs at the same interval.
   */
  readonly electionTicks: number;
  readonly heartbeatTicks: number;
  /** A follower campaigns after a random time in `[minElectionTicks, maxElectionTicks)`. */
  readonly minElectionTicks: number;
  readonly maxElectionTicks: number;
  /** Returns an integer in `[0, bound)` from a seeded stream. It is the only source of randomness in Raft. */
  readonly random: (bound: number) => number;
  /** True if a node first asks whether it would win, before it raises its term to campaign. */
  readonly preVote: boolean;
  /** True if a leader steps down when no quorum responds, and followers honour its lease. */
  readonly checkQuorum: boolean;
  /** True if the leader serves reads under its lease, without asking a quorum. Requires `checkQuorum`. */
  readonly leaseReads: boolean;
  /**
   * True if separate threads write and apply entries, and send a message when they are done. Otherwise the application
   * does both itself and then calls `advance`.
   */
  readonly asyncStorageWrites: boolean;
  /** The size limit of an append. An append may always hold one entry. */
  readonly maxBytesPerMessage: number;
  /** The size limit of the entries that the application has received but has not yet reported as applied. */
  readonly maxApplyingBytes: number;
  /** The size limit of uncommitted payloads. Proposals beyond it are dropped. */
  readonly maxUncommittedBytes: number;
  readonly maxInflightMessages: number;
  /** The limit on the unacknowledged payload bytes to one follower. 0 means no limit. */
  readonly maxInflightBytes: number;
  /** True if a follower forwards proposals to its leader instead of dropping them. */
  readonly forwardProposals: boolean;
  /** True if a leader ignores a membership change that is invalid when it is proposed. */
  readonly validateConfChanges: boolean;
  readonly stepDownOnRemoval: boolean;
  /** raft-rs: true if followers learn of a commit only from the next append or heartbeat. */
  readonly skipCommitBroadcast: boolean;
  /** raft-rs: true if new entries are added to an unsent append, regardless of its size. */
  readonly batchAppend: boolean;
  /**
   * raft-rs: true if a vote request, or its rejection, carries the sender's commit index. The receiver adopts that
   * index.
   */
  readonly commitByVote: boolean;
  /** raft-rs: true if a read before the first commit of the term is refused instead of queued. */
  readonly rejectEarlyReads: boolean;
  /** raft-rs: if the logs are equal, a node refuses its vote to a candidate with a lower priority. */
  readonly priority: number;
  /** raft-rs: how many entries a leader may apply before they are on its own disk, if storage writes are asynchronous. */
  readonly maxApplyUnpersisted: number;
  /** Receives the events of the nodes, for logs and tests. */
  readonly observer: Observer | undefined;
}

const unlimited = Number.POSITIVE_INFINITY;

/**
 * The defaults of etcd-io/raft, with the tick counts that its tests use. `random` always returns 0, so replace it
 * before you run a group. Otherwise all members time out together.
 */
export const etcdSettings: RaftSettings = {
  electionTicks: 10,
  heartbeatTicks: 1,
  minElectionTicks: 10,
  maxElectionTicks: 20,
  random: () => 0,
  preVote: false,
  checkQuorum: false,
  leaseReads: false,
  asyncStorageWrites: false,
  maxBytesPerMessage: unlimited,
  maxApplyingBytes: unlimited,
  maxUncommittedBytes: unlimited,
  maxInflightMessages: 256,
  maxInflightBytes: 0,
  forwardProposals: true,
  validateConfChanges: true,
  stepDownOnRemoval: false,
  skipCommitBroadcast: false,
  batchAppend: false,
  commitByVote: false,
  rejectEarlyReads: false,
  priority: 0,
  maxApplyUnpersisted: 0,
  observer: undefined,
};

/**
 * The settings of raft-rs in TiKV. A tick is `raft-base-tick-interval`, 1 s. Source: tikv/tikv
 * components/raftstore/src/store/config.rs and peer.rs, defaults of master in August 2026.
 */
export const tikvSettings: RaftSettings = {
  ...etcdSettings,
  heartbeatTicks: 2,
  preVote: true,
  checkQuorum: true,
  maxBytesPerMessage: mib,
  maxApplyingBytes: 16 * mib,
  forwardProposals: false,
  skipCommitBroadcast: true,
  batchAppend: true,
  commitByVote: true,
  rejectEarlyReads: true,
  maxApplyUnpersisted: 1024,
};
