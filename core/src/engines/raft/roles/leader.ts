import { handleAppendResponse, handleHeartbeatResponse } from '../acks';
import { MessageType, none, type RaftMessage } from '../message';
import type { Leadership, RaftNode } from '../node';
import { leaderPropose } from '../propose';
import { handleReadOnLeader } from '../read-index';
import { StepResult } from '../step-result';
import { becomeFollower } from './become';
import { startLeaderTransfer } from './transfer';

/**
 * Handles a message on the leader of a Raft group. `leadership` is the state that only a leader has, including the
 * replication progress of each member. Source: etcd-io/raft raft.go, stepLeader.
 */
export function stepLeader(node: RaftNode, leadership: Leadership, message: RaftMessage): StepResult {
  switch (message.type) {
    case MessageType.Prop:
      return leaderPropose(node, leadership, message.entries);
    case MessageType.ReadIndex:
      handleReadOnLeader(node, leadership, message);
      return StepResult.Ok;
    case MessageType.ForgetLeader:
      return StepResult.Ok;
    default:
      return stepFromMember(node, leadership, message);
  }
}

/** Handles the messages that are valid only from a member of the group. */
function stepFromMember(node: RaftNode, leadership: Leadership, message: RaftMessage): StepResult {
  const progress = leadership.get(message.from);
  if (progress === undefined) {
    node.settings.observer?.({ id: node.id, kind: 'stranger', message });
    return StepResult.Ok;
  }
  switch (message.type) {
    case MessageType.AppResp:
      if (!message.reject && message.index > node.log.lastIndex) return StepResult.Malformed;
      handleAppendResponse(node, leadership, progress, message);
      break;
    case MessageType.HeartbeatResp:
      handleHeartbeatResponse(node, leadership, progress, message);
      break;
    // The sender of this message is the member that is to become the leader.
    case MessageType.TransferLeader:
      startLeaderTransfer(node, leadership, progress, message);
      break;
    default:
  }
  return StepResult.Ok;
}

/**
 * Makes the leader step down if no quorum was active during the last election timeout, and clears the members'
 * activity for the next check (Ongaro's Raft thesis, §6.2).
 */
export function checkQuorum(node: RaftNode, leadership: Leadership): void {
  if (!leadership.quorumActive) {
    node.settings.observer?.({ id: node.id, kind: 'quorum-lost' });
    becomeFollower(node, node.term, none);
  }
  for (const progress of leadership.progress) if (progress.id !== node.id) progress.recentActive = false;
}
