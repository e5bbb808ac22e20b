/** Defines the commands that an application gives to a Raft node. */

import { handleSnapshotStatus, handleUnreachable } from './acks';
import { committedInTerm, maybeCommit } from './commit';
import { type CommitGroups, groupJointIndex } from './group-commit';
import { confChangeEntry, type LogEntry, normalEntry } from './log/entry';
import type { ConfChange } from './membership/conf-change';
import { MessageType, newMessage, none, type RaftMessage } from './message';
import type { RaftNode } from './node';
import { leaderPropose } from './propose';
import { askForSnapshot } from './receive';
import { broadcastAppend, broadcastHeartbeat } from './replicate';
import { stepTrusted } from './step';
import { StepResult } from './step-result';

/** Proposes one command of `bytes` bytes. */
export function propose(node: RaftNode, data: unknown, bytes: number): StepResult {
  return proposeEntries(node, [normalEntry(data, bytes)]);
}

/** Proposes a membership change. With `v1`, it uses etcd's older entry type, which holds a single change. */
export function proposeConfChange(node: RaftNode, change: ConfChange, v1 = false): StepResult {
  return proposeEntries(node, [confChangeEntry(change, v1)]);
}

/** Proposes several entries atomically. */
export function proposeEntries(node: RaftNode, entries: readonly LogEntry[]): StepResult {
  if (entries.length === 0) return StepResult.Malformed;
  // `leadership` is null unless this node is the leader.
  if (node.leadership !== null) return leaderPropose(node, node.leadership, entries);
  const message = newMessage(MessageType.Prop, node.id);
  message.from = node.id;
  message.entries = entries;
  return stepTrusted(node, message);
}

/**
 * Asks the leader, which may be another node, to transfer leadership to `transferee`. By etcd's convention, the
 * message names the transferee as its sender.
 */
export function transferLeader(node: RaftNode, transferee: number): StepResult {
  return stepTrusted(node, messageToSelf(node, MessageType.TransferLeader, transferee));
}

/** Makes a follower forget its leader, because the application knows that the leader is gone. */
export function forgetLeader(node: RaftNode): StepResult {
  return stepTrusted(node, messageToSelf(node, MessageType.ForgetLeader, none));
}

/**
 * Requests the log index up to which entries must be applied before a read is safe. `context` identifies the read.
 * The answer appears later among the node's read states, with the same context.
 */
export function readIndex(node: RaftNode, context: string): StepResult {
  const message = messageToSelf(node, MessageType.ReadIndex, none);
  message.context = context;
  return stepTrusted(node, message);
}

/** Sends heartbeats now if the node is the leader. */
export function sendHeartbeats(node: RaftNode): void {
  if (node.leadership !== null) broadcastHeartbeat(node, node.leadership);
}

/** Reports that messages to a member do not arrive. */
export function reportUnreachable(node: RaftNode, id: number): void {
  const progress = node.leadership?.get(id);
  if (progress !== undefined) handleUnreachable(node, progress);
}

/** Reports whether a snapshot reached a member. */
export function reportSnapshot(node: RaftNode, id: number, succeeded: boolean): void {
  const progress = node.leadership?.get(id);
  if (progress !== undefined) handleSnapshotStatus(node, progress, succeeded);
}

/**
 * Requests a snapshot for a follower with a damaged state machine. Returns false if the node leads, has no leader,
 * already awaits a snapshot, or has no entry of the current term. Source: tikv/raft-rs raft.rs, request_snapshot.
 */
export function requestSnapshot(node: RaftNode): boolean {
  const { log, lead } = node;
  if (node.leadership !== null || lead === none || log.hasSnapshot || node.extras.requestedSnapshot !== 0)
    return false;
  if (log.lastTerm !== node.term) return false;
  node.extras = { ...node.extras, requestedSnapshot: log.lastIndex };
  askForSnapshot(node);
  return true;
}

/**
 * Turns group commit on or off, and assigns members to commit groups, such as their zones. With group commit, an
 * entry is committed only when two commit groups have it. Source: tikv/raft-rs raft.rs, enable_group_commit.
 */
export function setGroupCommit(node: RaftNode, enabled: boolean, groups: CommitGroups): void {
  node.extras = { ...node.extras, groupCommit: { enabled, groups } };
  const { leadership } = node;
  if (leadership !== null && maybeCommit(node, leadership)) broadcastAppend(node, leadership);
}

/**
 * Returns true if committed entries are replicated in two commit groups. Returns undefined if the node does not lead,
 * or has not applied an entry of its term. Source: tikv/raft-rs raft.rs, check_group_commit_consistent.
 */
export function isGroupCommitConsistent(node: RaftNode): boolean | undefined {
  const { leadership, log } = node;
  const { groupCommit } = node.extras;
  if (leadership === null || log.termAt(log.applied) !== node.term || !committedInTerm(node))
    return undefined;
  if (groupCommit?.enabled !== true) return false;
  const { incoming, outgoing } = leadership;
  const { index, byGroups } = groupJointIndex(incoming, outgoing, groupCommit.groups);
  return byGroups && log.committed >= index;
}

function messageToSelf(node: RaftNode, type: MessageType, from: number): RaftMessage {
  const message = newMessage(type, node.id);
  message.from = from;
  return message;
}
