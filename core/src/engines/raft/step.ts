import { stepStorage } from './durable';
import {
  campaignTransfer,
  isLocalThread,
  isLocalType,
  isResponseType,
  type Message,
  MessageType,
  newMessage,
  none,
} from './message';
import type { RaftNode } from './node';
import { Role } from './role';
import { becomeFollower } from './roles/become';
import { stepCandidate } from './roles/candidate';
import { answerVote, refuseOldPreVote } from './roles/election';
import { stepFollower } from './roles/follower';
import { stepLeader } from './roles/leader';
import { send } from './send';
import { StepResult } from './step-result';
import { isWellFormed } from './wellformed';

/**
 * Handles one incoming message, whose output appears in the next `Ready`. Never throws, whatever the message
 * contains. Source: etcd-io/raft rawnode.go, Step.
 */
export function step(node: RaftNode, message: Message): StepResult {
  const { type, from } = message;
  if (!isLocalThread(from)) {
    if (isLocalType(type)) return StepResult.LocalMessage;
    if (isResponseType(type) && !isMember(node, from)) return StepResult.PeerNotFound;
  }
  return stepChecked(node, message);
}

function isMember({ configuration }: RaftNode, id: number): boolean {
  for (const member of configuration.members) if (member === id) return true;
  return false;
}

/** Handles a message without checking its sender, as for the messages that a node sends to itself. */
export function stepChecked(node: RaftNode, message: Message): StepResult {
  if (!isWellFormed(node, message)) {
    node.settings.observer?.({ id: node.id, kind: 'malformed', message });
    return StepResult.Malformed;
  }
  const { type, term } = message;
  if (type === MessageType.StorageAppendResp || type === MessageType.StorageApplyResp) {
    return stepStorage(node, message);
  }
  if (term !== 0) {
    if (term < node.term) return stepOld(node, message);
    if (term > node.term && !enterTerm(node, message)) return StepResult.Ok;
  }
  if (type === MessageType.Vote || type === MessageType.PreVote) {
    answerVote(node, message);
    return StepResult.Ok;
  }
  if (node.leadership !== null) return stepLeader(node, node.leadership, message);
  return node.role === Role.Follower ? stepFollower(node, message) : stepCandidate(node, message);
}

/** Makes the node a follower in a message's later term. Returns false if a vote request is ignored because of the lease. */
function enterTerm(node: RaftNode, message: Message): boolean {
  const { type, from, term } = message;
  const isVote = type === MessageType.Vote || type === MessageType.PreVote;
  if (isVote && message.context !== campaignTransfer && inLease(node)) {
    ignoreVote(node, message);
    return false;
  }
  // Neither a pre-vote nor its grant changes a term: they carry the term that the candidate would enter.
  if (type === MessageType.PreVote || (type === MessageType.PreVoteResp && !message.reject)) return true;
  node.settings.observer?.({ id: node.id, kind: 'higher-term', term: node.term, message });
  const fromLeader = type === MessageType.App || type === MessageType.Heartbeat || type === MessageType.Snap;
  becomeFollower(node, term, fromLeader ? from : none);
  return true;
}

/** Returns true if the node heard from its leader within the minimum election timeout (thesis 4.2.3). */
function inLease({ settings, lead, electionElapsed }: RaftNode): boolean {
  return settings.checkQuorum && lead !== none && electionElapsed < settings.electionTicks;
}

function ignoreVote(node: RaftNode, message: Message): void {
  const { id, term, vote, log, settings, electionElapsed } = node;
  const { lastIndex, lastTerm } = log;
  const leaseTicks = settings.electionTicks - electionElapsed;
  settings.observer?.({ id, kind: 'vote-ignored', lastTerm, lastIndex, vote, term, message, leaseTicks });
}

/**
 * Handles a message from an older term. If votes can be ignored, a stale leader gets a response that shows it the new
 * term. A stale pre-candidate gets a refusal. Source: etcd-io/raft raft.go, Step.
 */
function stepOld(node: RaftNode, message: Message): StepResult {
  const { checkQuorum, preVote, observer } = node.settings;
  const { type, from } = message;
  if ((checkQuorum || preVote) && (type === MessageType.Heartbeat || type === MessageType.App)) {
    send(node, newMessage(MessageType.AppResp, from));
  } else if (type === MessageType.PreVote) {
    refuseOldPreVote(node, message);
  } else {
    observer?.({ id: node.id, kind: 'lower-term', term: node.term, message });
  }
  return StepResult.Ok;
}
