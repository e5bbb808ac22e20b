import { maybeCommit } from './commit';
import type { Message } from './message';
import type { Leadership, RaftNode } from './node';
import { readAcknowledged, releaseEarlyReads } from './read-index';
import { broadcastAppend, sendAppend } from './replicate';
import { continueTransfer } from './roles/transfer';
import { type Progress, ProgressState } from './tracker/progress';

/** Handles a member's acceptance or rejection of entries. Source: etcd-io/raft raft.go, stepLeader, MsgAppResp. */
export function appendAnswered(
  node: RaftNode,
  leadership: Leadership,
  progress: Progress,
  message: Message,
): void {
  progress.recentActive = true;
  if (message.reject) {
    appendRejected(node, leadership, progress, message);
    return;
  }
  const { index } = message;
  const wasPaused = progress.isPaused;
  const reconnects =
    index === progress.match && (progress.state === ProgressState.Probe || isInstalled(progress));
  if (!progress.maybeUpdate(index) && !reconnects) return;
  resume(node, progress, index);
  const own = progress.id === node.id;
  // An acknowledgement of committed entries cannot advance the commit index.
  if (index > node.log.committed && maybeCommit(node, leadership)) {
    releaseEarlyReads(node, leadership);
    if (broadcastsCommit(node, leadership)) broadcastAppend(node, leadership);
  } else if (!own && wantsMore(node, progress, wasPaused)) {
    sendAppend(node, leadership, progress, true);
  }
  if (own) return;
  // The acknowledgement may have made room for several messages.
  while (sendAppend(node, leadership, progress, false));
  continueTransfer(node, leadership, progress);
}

/** Returns true if the pending snapshot is installed. In raft-rs, a requested snapshot may not advance the match index. */
function isInstalled({ state, match, pendingSnapshot }: Progress): boolean {
  return state === ProgressState.Snapshot && match >= pendingSnapshot;
}

/** Moves a member that has answered to optimistic replication. */
function resume(node: RaftNode, progress: Progress, index: number): void {
  switch (progress.state) {
    case ProgressState.Probe:
      progress.becomeReplicate();
      break;
    case ProgressState.Snapshot:
      // The log continues from the member's snapshot, whichever snapshot that was.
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
 * Returns true if a commit is broadcast. raft-rs may skip it unless a membership change is pending. Source: raft.rs,
 * should_bcast_commit.
 */
function broadcastsCommit(node: RaftNode, leadership: Leadership): boolean {
  return !node.settings.skipCommitBroadcast || leadership.pendingConfIndex > node.log.applied;
}

/** Returns true if a member whose answer commits nothing still needs an append, possibly an empty one. */
function wantsMore(node: RaftNode, progress: Progress, wasPaused: boolean): boolean {
  return node.settings.skipCommitBroadcast ? wasPaused : progress.canBumpCommit(node.log.committed);
}

/**
 * Moves a member's next index back to where the logs may agree. The leader skips its own entries of terms after the
 * hint's term, because the follower has none of them. Source: etcd-io/raft raft.go, stepLeader, MsgAppResp rejected.
 */
function appendRejected(node: RaftNode, leadership: Leadership, progress: Progress, message: Message): void {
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
function recordSnapshotRequest(leadership: Leadership, progress: Progress, message: Message): boolean {
  const { index, requestSnapshot } = message;
  if (progress.state === ProgressState.Replicate && index < progress.match) return false;
  if (progress.pendingSnapshot >= requestSnapshot) return false;
  if (leadership.snapshotRequests === null) leadership.snapshotRequests = new Map();
  leadership.snapshotRequests.set(progress.id, requestSnapshot);
  progress.flowPaused = false;
  return true;
}

/** Handles a member's response to a heartbeat. Source: etcd-io/raft raft.go, stepLeader, MsgHeartbeatResp. */
export function heartbeatAnswered(
  node: RaftNode,
  leadership: Leadership,
  progress: Progress,
  message: Message,
): void {
  progress.recentActive = true;
  progress.flowPaused = false;
  const wishes = leadership.snapshotRequests?.has(progress.id) ?? false;
  const behind = progress.match < node.log.lastIndex || wishes;
  // Send an append even if it is empty. It unblocks a full window, and shows that a probed member is back.
  if (behind || progress.state === ProgressState.Probe) sendAppend(node, leadership, progress, true);
  if (message.context !== null) readAcknowledged(node, leadership, progress.id, message.context);
}

/** Handles the application's report on a snapshot transfer. Source: etcd-io/raft raft.go, stepLeader, MsgSnapStatus. */
export function snapshotReported(node: RaftNode, progress: Progress, succeeded: boolean): void {
  if (progress.state !== ProgressState.Snapshot) return;
  if (!succeeded) progress.pendingSnapshot = 0;
  progress.becomeProbe();
  node.settings.observer?.({ id: node.id, kind: 'snapshot-reported', succeeded, peer: progress });
  // Wait for the member's response to the snapshot, or to the next heartbeat, before sending more.
  progress.flowPaused = true;
}

/** Handles a report that messages to a member are being lost. Source: etcd-io/raft raft.go, stepLeader, MsgUnreachable. */
export function peerUnreachable(node: RaftNode, progress: Progress): void {
  if (progress.state === ProgressState.Replicate) progress.becomeProbe();
  node.settings.observer?.({ id: node.id, kind: 'unreachable', peer: progress });
}
