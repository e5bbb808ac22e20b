import { receiveSnapshot } from '../install';
import { MessageType, none, type RaftMessage } from '../message';
import type { RaftNode } from '../node';
import { receiveAppend, receiveHeartbeat } from '../receive';
import { outboxOf, send } from '../send';
import { StepResult } from '../step-result';
import { startCampaign } from './election';

/**
 * Handles a message on a follower in a Raft group. `node.lead` is the id of its leader, or `none`. Source:
 * etcd-io/raft raft.go, stepFollower.
 */
export function stepFollower(node: RaftNode, message: RaftMessage): StepResult {
  switch (message.type) {
    case MessageType.App:
      recordLeaderContact(node, message.from);
      return receiveAppend(node, message);
    case MessageType.Heartbeat:
      recordLeaderContact(node, message.from);
      return receiveHeartbeat(node, message);
    case MessageType.Snap:
      recordLeaderContact(node, message.from);
      return receiveSnapshot(node, message);
    case MessageType.Prop:
      return forwardProposal(node, message);
    case MessageType.TransferLeader:
      forward(node, message, 'transfer-without-leader');
      return StepResult.Ok;
    case MessageType.ReadIndex:
      forward(node, message, 'read-without-leader');
      return StepResult.Ok;
    case MessageType.ReadIndexResp:
      // This is the leader's answer to a forwarded read, which `context` identifies. Pass it to the application.
      if (message.context === null) return StepResult.Malformed;
      outboxOf(node).readStates.push({ index: message.index, context: message.context });
      return StepResult.Ok;
    case MessageType.ForgetLeader:
      forgetLeader(node);
      return StepResult.Ok;
    case MessageType.TimeoutNow: {
      const { id, term, settings } = node;
      settings.observer?.({ id, kind: 'timeout-now', from: message.from, term });
      // The leader is handing over to this node, so skip the pre-vote. A pre-vote protects the group from isolated
      // nodes, and this node has just heard from the leader.
      startCampaign(node, 'transfer');
      return StepResult.Ok;
    }
    default:
      return StepResult.Ok;
  }
}

/** Records a message from the leader, which restarts the election timer. */
function recordLeaderContact(node: RaftNode, leader: number): void {
  node.electionElapsed = 0;
  node.lead = leader;
}

function forwardProposal(node: RaftNode, message: RaftMessage): StepResult {
  const { id, lead, term, settings } = node;
  if (lead === none) {
    settings.observer?.({ id, kind: 'proposal-without-leader', term });
    return StepResult.ProposalDropped;
  }
  if (!settings.forwardProposals) {
    settings.observer?.({ id, kind: 'proposal-not-forwarded', lead, term });
    return StepResult.ProposalDropped;
  }
  send(node, { ...message, to: lead });
  return StepResult.Ok;
}

/** Forwards a request to the leader. Without a leader, drops it and reports the event `noLeaderEvent`. */
function forward(
  node: RaftNode,
  message: RaftMessage,
  noLeaderEvent: 'transfer-without-leader' | 'read-without-leader',
): void {
  const { id, lead, term } = node;
  if (lead === none) node.settings.observer?.({ id, kind: noLeaderEvent, term });
  else send(node, { ...message, to: lead });
}

/**
 * Forgets the leader, so that the follower may vote at once. Normally a follower does not vote until one election
 * timeout after the leader's last message. The leader's lease relies on that wait, so with `leaseReads` this does
 * nothing.
 */
function forgetLeader(node: RaftNode): void {
  const { id, lead, term, settings } = node;
  if (settings.leaseReads) {
    settings.observer?.({ id, kind: 'forget-refused' });
  } else if (lead !== none) {
    settings.observer?.({ id, kind: 'leader-forgotten', lead, term });
    node.lead = none;
  }
}
