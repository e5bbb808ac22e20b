import { stepStorage } from './durable';
import {
  campaignTransfer,
  isLocalThread,
  isLocalType,
  isResponseType,
  MessageType,
  newMessage,
  none,
  type RaftMessage,
} from './message';
import type { RaftNode } from './node';
import { RaftRole } from './role';
import { becomeFollower } from './roles/become';
import { stepCandidate } from './roles/candidate';
import { answerVote, refuseOldPreVote } from './roles/election';
import { stepFollower } from './roles/follower';
import { stepLeader } from './roles/leader';
import { send } from './send';
import { StepResult } from './step-result';
import { isWellFormed } from './wellformed';

/**
 * Handles one incoming message, and queues any responses in the node's outbox. Never throws, whatever the message
 * contains. Source: etcd-io/raft rawnode.go, Step.
 */
export function step(node: RaftNode, message: RaftMessage): StepResult {
  const { type, from } = message;
  // Only the node's own storage threads may send "local" message types.
  if (!isLocalThread(from)) {
    if (isLocalType(type)) return StepResult.LocalMessage;
    if (isResponseType(type) && !isMember(node, from)) return StepResult.PeerNotFound;
  }
  return stepTrusted(node, message);
}

function isMember({ configuration }: RaftNode, id: number): boolean {
  for (const member of configuration.members) if (member === id) return true;
  return false;
}

/** Handles a message whose sender needs no check, such as one that a node sends to itself. */
export function stepTrusted(node: RaftNode, message: RaftMessage): StepResult {
  if (!isWellFormed(node, message)) {
    node.settings.observer?.({ id: node.id, kind: 'malformed', message });
    return StepResult.Malformed;
  }
  const { type, term } = message;
  if (type === MessageType.StorageAppendResp || type === MessageType.StorageApplyResp) {
    return stepStorage(node, message);
  }
  // Term 0 marks a message that is valid in any term.
  if (term !== 0) {
    if (term < node.term) return handleOlderTerm(node, message);
    if (term > node.term && !handleNewerTerm(node, message)) return StepResult.Ok;
  }
  if (type === MessageType.Vote || type === MessageType.PreVote) {
    answerVote(node, message);
    return StepResult.Ok;
  }
  if (node.leadership !== null) return stepLeader(node, node.leadership, message);
  return node.role === RaftRole.Follower ? stepFollower(node, message) : stepCandidate(node, message);
}

/**
 * Handles a message from a newer term, normally by becoming a follower in that term. Returns false if the message must
 * be ignored. This happens to a vote request during the current leader's lease, unless the request is part of a leader
 * transfer.
 */
function handleNewerTerm(node: RaftNode, message: RaftMessage): boolean {
  const { type, from, term } = message;
  const isVote = type === MessageType.Vote || type === MessageType.PreVote;
  if (isVote && message.context !== campaignTransfer && inLease(node)) {
    reportIgnoredVote(node, message);
    return false;
  }
  // Neither a pre-vote nor its grant changes a term: they carry the term that the candidate would enter.
  if (type === MessageType.PreVote || (type === MessageType.PreVoteResp && !message.reject)) return true;
  node.settings.observer?.({ id: node.id, kind: 'higher-term', term: node.term, message });
  const fromLeader = type === MessageType.App || type === MessageType.Heartbeat || type === MessageType.Snap;
  becomeFollower(node, term, fromLeader ? from : none);
  return true;
}

/**
 * Returns true if the leader's lease is running: the node heard from it within the minimum election timeout (Ongaro's
 * Raft thesis, §4.2.3).
 */
function inLease({ settings, lead, electionElapsed }: RaftNode): boolean {
  return settings.checkQuorum && lead !== none && electionElapsed < settings.electionTicks;
}

function reportIgnoredVote(node: RaftNode, message: RaftMessage): void {
  const { id, term, vote, log, settings, electionElapsed } = node;
  const { lastIndex, lastTerm } = log;
  const leaseTicks = settings.electionTicks - electionElapsed;
  settings.observer?.({ id, kind: 'vote-ignored', lastTerm, lastIndex, vote, term, message, leaseTicks });
}

/**
 * Handles a message from an older term. A stale pre-vote is refused, and most other messages are dropped. Source:
 * etcd-io/raft raft.go, Step.
 */
function handleOlderTerm(node: RaftNode, message: RaftMessage): StepResult {
  const { checkQuorum, preVote, observer } = node.settings;
  const { type, from } = message;
  if ((checkQuorum || preVote) && (type === MessageType.Heartbeat || type === MessageType.App)) {
    // Reply so that the stale leader learns the new term. With these settings, it may never learn the term from this
    // node's vote requests.
    send(node, newMessage(MessageType.AppResp, from));
  } else if (type === MessageType.PreVote) {
    refuseOldPreVote(node, message);
  } else {
    observer?.({ id: node.id, kind: 'lower-term', term: node.term, message });
  }
  return StepResult.Ok;
}
