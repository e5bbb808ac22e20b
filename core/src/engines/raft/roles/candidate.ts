import { receiveSnapshot } from '../install';
import { MessageType, none, type RaftMessage } from '../message';
import type { RaftNode } from '../node';
import { receiveAppend, receiveHeartbeat } from '../receive';
import { broadcastAppend } from '../replicate';
import { RaftRole } from '../role';
import { StepResult } from '../step-result';
import { becomeFollower, becomeLeader } from './become';
import { adoptCommitFromVote, campaignNow, countVote } from './election';

/**
 * Handles a message on a Raft candidate, or on a pre-candidate, which only asks whether it would win. A candidate
 * counts only votes, and a pre-candidate only pre-votes. Source: etcd-io/raft raft.go, stepCandidate.
 */
export function stepCandidate(node: RaftNode, message: RaftMessage): StepResult {
  const { id, term, role, settings } = node;
  // Only responses of this type count in this role.
  const responseType = role === RaftRole.PreCandidate ? MessageType.PreVoteResp : MessageType.VoteResp;
  switch (message.type) {
    case MessageType.Prop:
      settings.observer?.({ id, kind: 'proposal-without-leader', term });
      return StepResult.ProposalDropped;
    case MessageType.App:
      becomeFollower(node, message.term, message.from);
      return receiveAppend(node, message);
    case MessageType.Heartbeat:
      becomeFollower(node, message.term, message.from);
      return receiveHeartbeat(node, message);
    case MessageType.Snap:
      becomeFollower(node, message.term, message.from);
      return receiveSnapshot(node, message);
    case MessageType.TimeoutNow:
      settings.observer?.({ id, kind: 'timeout-now-ignored', from: message.from, term, role });
      return StepResult.Ok;
    case responseType:
      handleVoteResponse(node, message);
      return StepResult.Ok;
    default:
      return StepResult.Ok;
  }
}

function handleVoteResponse(node: RaftNode, message: RaftMessage): void {
  const result = countVote(node, message);
  if (result === 'lost') {
    // Keep the node's own term, because a pre-vote response may carry a later term.
    becomeFollower(node, node.term, none);
  } else if (result === 'won') {
    handleWin(node);
  }
  // A rejected vote may carry the voter's commit index, which this node then adopts.
  if (node.settings.commitByVote) adoptCommitFromVote(node, message);
}

/** Starts the real election if the node has won a pre-vote. Otherwise the node becomes the leader. */
function handleWin(node: RaftNode): void {
  if (node.role === RaftRole.PreCandidate) {
    campaignNow(node, 'vote');
    return;
  }
  becomeLeader(node);
  if (node.leadership !== null) broadcastAppend(node, node.leadership);
}
