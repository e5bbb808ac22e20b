/**
 * Sends a Raft leader's entries, snapshots and heartbeats to the members of its group. The leader keeps a `MemberProgress`
 * for each member: `match` is the last index that the member is known to have, and `next` is the next index to send.
 */

import { type LogEntry, noEntries, payloadBytesOf } from './log/entry';
import { MessageType, newMessage, type RaftMessage } from './message';
import type { Leadership, RaftNode } from './node';
import { outboxOf, send } from './send';
import { type MemberProgress, ProgressState } from './tracker/progress';

/**
 * Sends a member its next entries with the commit index, or a snapshot if those entries are compacted. Sends an
 * append without entries only if `sendIfEmpty` is set, to carry the commit index or to test where the logs agree.
 * Returns true if it sent a message. Source: etcd-io/raft raft.go, maybeSendAppend.
 */
export function sendAppend(
  node: RaftNode,
  leadership: Leadership,
  progress: MemberProgress,
  sendIfEmpty: boolean,
): boolean {
  if (progress.isPaused) return false;
  if (leadership.snapshotRequests?.has(progress.id)) return sendSnapshot(node, leadership, progress);
  const { log, settings } = node;
  const { next } = progress;
  const previousTerm = log.termAt(next - 1);
  // A negative term means that the entry is no longer in the log.
  if (previousTerm < 0) return sendSnapshot(node, leadership, progress);
  // If the limit on appends in flight (the window) is reached, an empty append may still be sent. Otherwise the loss
  // of all messages in flight would never be noticed.
  const hasRoom = progress.state !== ProgressState.Replicate || !progress.isWindowFull(settings);
  const entries = hasRoom ? log.entriesFrom(next, settings.maxBytesPerMessage) : noEntries;
  if (entries === null) return sendSnapshot(node, leadership, progress);
  if (entries.length === 0 && !sendIfEmpty) return false;
  if (!settings.batchAppend) {
    sendEntries(node, progress.id, next - 1, previousTerm, entries);
  } else if (!addToUnsentAppend(node, progress.id, next, entries)) {
    // The message gets its own array, because later entries may be added to it.
    const batch = entries.slice();
    const message = sendEntries(node, progress.id, next - 1, previousTerm, batch);
    outboxOf(node).addUnsent({ message, entries: batch });
  }
  progress.recordSent(entries.length, payloadBytesOf(entries), settings);
  progress.sentCommit = log.committed;
  return true;
}

function sendEntries(
  node: RaftNode,
  to: number,
  previousIndex: number,
  previousTerm: number,
  entries: readonly LogEntry[],
): RaftMessage {
  const message = newMessage(MessageType.App, to);
  message.index = previousIndex;
  message.logTerm = previousTerm;
  message.entries = entries;
  message.commit = node.log.committed;
  send(node, message);
  return message;
}

/**
 * Adds entries to the member's unsent append message in the outbox. Returns false if there is no such message, or if
 * the entries do not directly follow those in the message. Source: tikv/raft-rs raft.rs, try_batching.
 */
function addToUnsentAppend(node: RaftNode, to: number, next: number, entries: readonly LogEntry[]): boolean {
  const unsent = node.outbox?.unsentTo(to);
  if (unsent === undefined) return false;
  if (entries.length > 0) {
    if (unsent.message.index + unsent.entries.length + 1 !== next) return false;
    for (const entry of entries) unsent.entries.push(entry);
  }
  unsent.message.commit = node.log.committed;
  return true;
}

/**
 * Sends a snapshot to a member, and returns true if it did. Sends nothing if the member has not responded recently, if
 * no snapshot is ready, or if the member has requested a newer one. Source: etcd-io/raft raft.go, maybeSendSnapshot;
 * Raft paper, §7.
 */
function sendSnapshot(node: RaftNode, { snapshotRequests }: Leadership, progress: MemberProgress): boolean {
  const { id, log, settings } = node;
  if (!progress.recentActive) {
    settings.observer?.({ id, kind: 'snapshot-to-inactive', peer: progress });
    return false;
  }
  const snapshot = log.newestSnapshot();
  if (snapshot === null || snapshot.index < (snapshotRequests?.get(progress.id) ?? 1)) {
    settings.observer?.({ id, kind: 'snapshot-not-ready', peer: progress });
    return false;
  }
  const { index, term } = snapshot;
  const { firstIndex, committed } = log;
  settings.observer?.({ id, kind: 'snapshot-sent', firstIndex, committed, index, term, peer: progress });
  progress.becomeSnapshot(index);
  snapshotRequests?.delete(progress.id);
  settings.observer?.({ id, kind: 'snapshot-paused', peer: progress });
  const message = newMessage(MessageType.Snap, progress.id);
  message.snapshot = snapshot;
  send(node, message);
  return true;
}

/** Sends every other member its next entries, or at least the commit index. */
export function broadcastAppend(node: RaftNode, leadership: Leadership): void {
  for (const progress of leadership.progress) {
    if (progress.id !== node.id) sendAppend(node, leadership, progress, true);
  }
}

/** Sends entries to every other member that lacks some. */
export function broadcastEntries(node: RaftNode, leadership: Leadership): void {
  for (const progress of leadership.progress) {
    if (progress.id !== node.id) sendAppend(node, leadership, progress, false);
  }
}

/**
 * Sends a heartbeat to all other members. A ReadIndex request needs proof that this node still leads, so the heartbeat
 * carries the request's id and the responses serve as that proof. The id is `context`, or by default that of the newest
 * pending request. Source: etcd-io/raft raft.go, bcastHeartbeat.
 */
export function broadcastHeartbeat(node: RaftNode, leadership: Leadership, context?: string): void {
  const readContext = context ?? leadership.reads?.newest ?? null;
  for (const progress of leadership.progress) {
    if (progress.id !== node.id) sendHeartbeat(node, progress, readContext);
  }
}

function sendHeartbeat(node: RaftNode, progress: MemberProgress, context: string | null): void {
  const message = newMessage(MessageType.Heartbeat, progress.id);
  // Cap the commit index at `match`, because a follower must not commit entries that it is not known to have.
  message.commit = Math.min(progress.match, node.log.committed);
  message.context = context;
  send(node, message);
  progress.sentCommit = message.commit;
}
