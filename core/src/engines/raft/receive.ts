/**
 * Handles the appends and heartbeats that a Raft follower receives from its leader. A follower can request a snapshot
 * to repair its data. While it waits, it answers every append and heartbeat by repeating the request.
 */

import { noMatch, overwritesCommitted } from './log/log';
import { MessageType, newMessage, type RaftMessage } from './message';
import type { RaftNode } from './node';
import { send } from './send';
import { StepResult } from './step-result';

/** Handles an append on a follower (Raft paper, §5.3). Source: etcd-io/raft raft.go, handleAppendEntries. */
export function receiveAppend(node: RaftNode, message: RaftMessage): StepResult {
  const { log } = node;
  const { from, index } = message;
  if (node.extras.requestedSnapshot !== 0) {
    askForSnapshot(node);
    return StepResult.Ok;
  }
  if (index < log.committed) {
    acknowledgeAppend(node, from, log.committed);
    return StepResult.Ok;
  }
  // The result is the index of the last appended entry, or a negative code for a failure.
  const result = log.maybeAppend(index, message.logTerm, message.commit, message.entries);
  if (result === overwritesCommitted) {
    node.settings.observer?.({ id: node.id, kind: 'malformed', message });
    return StepResult.Malformed;
  }
  if (result === noMatch) refuseAppend(node, message);
  else acknowledgeAppend(node, from, result);
  return StepResult.Ok;
}

/** Tells the leader that their logs match up to `index`. */
export function acknowledgeAppend(node: RaftNode, to: number, index: number): void {
  const answer = newMessage(MessageType.AppResp, to);
  answer.index = index;
  send(node, answer);
}

/** Rejects an append with a hint of where the logs may agree, so that the leader can skip whole terms. */
function refuseAppend(node: RaftNode, { from, index, logTerm }: RaftMessage): void {
  const { id, log } = node;
  const localTerm = log.termOrZero(index);
  node.settings.observer?.({ id, kind: 'append-refused', localTerm, index, logTerm, from });
  const hintIndex = log.findConflictByTerm(Math.min(index, log.lastIndex), logTerm);
  const answer = newMessage(MessageType.AppResp, from);
  answer.index = index;
  answer.reject = true;
  answer.rejectHint = hintIndex;
  answer.logTerm = log.termOrZero(hintIndex);
  send(node, answer);
}

/** Handles a heartbeat on a follower. A commit index beyond the follower's log makes the message malformed. */
export function receiveHeartbeat(node: RaftNode, message: RaftMessage): StepResult {
  if (!node.log.commitTo(message.commit)) {
    node.settings.observer?.({ id: node.id, kind: 'malformed', message });
    return StepResult.Malformed;
  }
  if (node.extras.requestedSnapshot !== 0) {
    askForSnapshot(node);
    return StepResult.Ok;
  }
  const answer = newMessage(MessageType.HeartbeatResp, message.from);
  answer.context = message.context;
  send(node, answer);
  return StepResult.Ok;
}

/**
 * Sends, or repeats, the request for a snapshot, in the form of a rejected append. Source: tikv/raft-rs raft.rs,
 * send_request_snapshot.
 */
export function askForSnapshot(node: RaftNode): void {
  const { log } = node;
  const answer = newMessage(MessageType.AppResp, node.lead);
  answer.index = log.committed;
  answer.reject = true;
  answer.rejectHint = log.lastIndex;
  answer.logTerm = log.termOrZero(log.lastIndex);
  answer.requestSnapshot = node.extras.requestedSnapshot;
  send(node, answer);
}
