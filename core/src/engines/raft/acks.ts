/**
 * Handles the responses that a Raft leader receives from its group's members. Also handles the application's reports on
 * snapshots and lost messages. The leader keeps a `MemberProgress` for each member. Its `match` is the last index that the
 * member is known to have, and its state is one of:
 * - `Probe`: the leader sends one append at a time, to find where the logs agree.
 * - `Replicate`: the leader sends appends without waiting for answers.
 * - `Snapshot`: the leader waits for the member to install a snapshot.
 */

import { maybeCommit } from './commit';
import type { RaftMessage } from './message';
import type { Leadership, RaftNode } from './node';
import { readAcknowledged, releaseEarlyReads } from './read-index';
import { broadcastAppend, sendAppend } from './replicate';
import { continueTransfer } from './roles/transfer';
import { type MemberProgress, ProgressState } from './tracker/progress';

/** Handles a member's acceptance or rejection of entries. Source: etcd-io/raft raft.go, stepLeader, MsgAppResp. */
export function handleAppendResponse(
  node: RaftNode,
  leadership: Leadership,
  progress: MemberProgress,
  message: RaftMessage,
): void {
  progress.recentActive = true;
  if (message.reject) {
    handleRejection(node, leadership, progress, message);
    return;
  }
  const { index } = message;
  const wasPaused = progress.isPaused;
  // An acknowledgement of nothing new still counts if it lets the member leave the `Probe` or `Snapshot` state.
  const endsWaiting =
    index === progress.match && (progress.state === ProgressState.Probe || isSnapshotInstalled(progress));
  if (!progress.maybeUpdate(index) && !endsWaiting) return;
  resumeReplication(node, progress, index);
  const isSelf = progress.id === node.id;
  // Try to commit only if the member has uncommitted entries: acknowledging committed ones changes nothing.
  if (index > node.log.committed && maybeCommit(node, leadership)) {
    releaseEarlyReads(node, leadership);
    if (broadcastsCommit(node, leadership)) broadcastAppend(node, leadership);
  } else if (!isSelf && needsAppend(node, progress, wasPaused)) {
    sendAppend(node, leadership, progress, true);
  }
  if (isSelf) return;
  // The acknowledgement may have freed room for several appends in flight, so send until nothing more can be sent.
  while (sendAppend(node, leadership, progress, false));
  continueTransfer(node, leadership, progress);
}

/**
 * Returns true if a member in the `Snapshot` state has reached the snapshot's index. This can happen without `match`
 * advancing, because in raft-rs a member may request a snapshot of entries that it already has.
 */
function isSnapshotInstalled({ state, match, pendingSnapshot }: MemberProgress): boolean {
  return state === ProgressState.Snapshot && match >= pendingSnapshot;
}

/**
 * Moves a member to `Replicate` after it has accepted entries up to `index`. If it is in that state already, the
 * acknowledged appends stop counting as in flight.
 */
function resumeReplication(node: RaftNode, progress: MemberProgress, index: number): void {
  switch (progress.state) {
    case ProgressState.Probe:
      progress.becomeReplicate();
      break;
    case ProgressState.Snapshot:
      // The member leaves this state as soon as it can continue from the leader's log, even if it caught up through a
      // different snapshot.
      if (progress.match + 1 < node.log.firstIndex) break;
      node.settings.observer?.({ id: node.id, kind: 'snapshot-recovered', peer: progress });
      progress.becomeProbe();
      progress.becomeReplicate();
      break;
    case ProgressState.Replicate:
      progress.freeTo(index);
  }
}

/**
 * Returns true if the leader announces a new commit index at once. raft-rs may skip that unless a membership change
 * is pending. Source: raft.rs, should_bcast_commit.
 */
function broadcastsCommit(node: RaftNode, leadership: Leadership): boolean {
  return !node.settings.skipCommitBroadcast || leadership.pendingConfIndex > node.log.applied;
}

/**
 * Returns true if a member needs an append, possibly an empty one, although its answer did not advance the commit
 * index.
 */
function needsAppend(node: RaftNode, progress: MemberProgress, wasPaused: boolean): boolean {
  return node.settings.skipCommitBroadcast ? wasPaused : progress.canBumpCommit(node.log.committed);
}

/**
 * Moves a member's next index back to where the logs may agree. The rejection has a hint: an index in the member's
 * log, and its term. The leader skips its own entries of later terms, because the member has none of them. A
 * rejection may instead request a snapshot. Source: etcd-io/raft raft.go, stepLeader, MsgAppResp rejected.
 */
function handleRejection(
  node: RaftNode,
  leadership: Leadership,
  progress: MemberProgress,
  message: RaftMessage,
): void {
  const { id, log, settings } = node;
  settings.observer?.({ id, kind: 'append-rejection', message });
  const { rejectHint, logTerm, requestSnapshot } = message;
  if (requestSnapshot !== 0) {
    if (!recordSnapshotRequest(leadership, progress, message)) return;
  } else {
    const hint = logTerm > 0 ? log.findConflictByTerm(rejectHint, logTerm) : rejectHint;
    if (!progress.maybeDecrease(message.index, hint)) return;
    settings.observer?.({ id, kind: 'progress-decreased', peer: progress });
  }
  if (progress.state === ProgressState.Replicate) progress.becomeProbe();
  sendAppend(node, leadership, progress, true);
}

/**
 * Records a member's request for a snapshot. Returns false if it is stale. Source: tikv/raft-rs progress.rs,
 * maybe_decr_to.
 */
function recordSnapshotRequest(
  leadership: Leadership,
  progress: MemberProgress,
  message: RaftMessage,
): boolean {
  const { index, requestSnapshot } = message;
  if (progress.state === ProgressState.Replicate && index < progress.match) return false;
  if (progress.pendingSnapshot >= requestSnapshot) return false;
  if (leadership.snapshotRequests === null) leadership.snapshotRequests = new Map();
  leadership.snapshotRequests.set(progress.id, requestSnapshot);
  progress.flowPaused = false;
  return true;
}

/** Handles a member's response to a heartbeat. Source: etcd-io/raft raft.go, stepLeader, MsgHeartbeatResp. */
export function handleHeartbeatResponse(
  node: RaftNode,
  leadership: Leadership,
  progress: MemberProgress,
  message: RaftMessage,
): void {
  progress.recentActive = true;
  progress.flowPaused = false;
  const hasRequestedSnapshot = leadership.snapshotRequests?.has(progress.id) ?? false;
  const isBehind = progress.match < node.log.lastIndex || hasRequestedSnapshot;
  // Send an append even if it is empty. Its answer frees the appends in flight if those were lost, and lets a member
  // leave the `Probe` state.
  if (isBehind || progress.state === ProgressState.Probe) sendAppend(node, leadership, progress, true);
  if (message.context !== null) readAcknowledged(node, leadership, progress.id, message.context);
}

/** Handles the application's report on a snapshot transfer. Source: etcd-io/raft raft.go, stepLeader, MsgSnapStatus. */
export function handleSnapshotStatus(node: RaftNode, progress: MemberProgress, succeeded: boolean): void {
  if (progress.state !== ProgressState.Snapshot) return;
  if (!succeeded) progress.pendingSnapshot = 0;
  progress.becomeProbe();
  node.settings.observer?.({ id: node.id, kind: 'snapshot-reported', succeeded, peer: progress });
  // Wait for the member's response to the snapshot, or to the next heartbeat, before sending more.
  progress.flowPaused = true;
}

/** Handles a report that messages to a member are being lost. Source: etcd-io/raft raft.go, stepLeader, MsgUnreachable. */
export function handleUnreachable(node: RaftNode, progress: MemberProgress): void {
  if (progress.state === ProgressState.Replicate) progress.becomeProbe();
  node.settings.observer?.({ id: node.id, kind: 'unreachable', peer: progress });
}
