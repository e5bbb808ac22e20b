/** Runs the elections of a Raft group. A node is one member of the group. */

import { campaignTransfer, MessageType, newMessage, none, type RaftMessage } from '../message';
import type { RaftNode } from '../node';
import { jointVote, type VoteResult } from '../quorum';
import { RaftRole } from '../role';
import { send } from '../send';
import { becomeCandidate, becomeFollower, becomePreCandidate } from './become';

/**
 * The kind of election. A `pre-vote` only asks whether the node would win, and changes no term. A `transfer` is an
 * election that the leader has asked for.
 */
export type Campaign = 'pre-vote' | 'vote' | 'transfer';

/**
 * Starts a campaign. Does not campaign if the node is the leader, is not eligible to lead, or has yet to apply a
 * committed membership change. Source: etcd-io/raft raft.go, hup.
 */
export function startCampaign(node: RaftNode, campaign: Campaign): void {
  const { id, term, log } = node;
  const observer = node.settings.observer;
  if (node.role === RaftRole.Leader) {
    observer?.({ id, kind: 'campaign-by-leader' });
  } else if (!node.promotable) {
    observer?.({ id, kind: 'campaign-unpromotable' });
  } else if (log.hasConfChange(log.applied, log.committed)) {
    observer?.({ id, kind: 'campaign-unapplied-change', term });
  } else {
    observer?.({ id, kind: 'campaign-started', term });
    campaignNow(node, campaign);
  }
}

/**
 * Requests votes from all voters, including the old ones during a membership change. The node's own vote is a message
 * to itself, so it counts only once it is durable. Source: etcd-io/raft raft.go, campaign; Raft paper, §5.2.
 */
export function campaignNow(node: RaftNode, campaign: Campaign): void {
  const isPreVote = campaign === 'pre-vote';
  if (isPreVote) becomePreCandidate(node);
  else becomeCandidate(node);
  const term = isPreVote ? node.term + 1 : node.term;
  const requestType = isPreVote ? MessageType.PreVote : MessageType.Vote;
  const { id, log, settings } = node;
  const { lastIndex, lastTerm } = log;
  for (const to of node.configuration.electors) {
    if (to === id) {
      const ownVote = newMessage(responseTypeOf(requestType), id);
      ownVote.term = term;
      send(node, ownVote);
      continue;
    }
    settings.observer?.({
      id,
      kind: 'vote-requested',
      request: requestType,
      lastTerm,
      lastIndex,
      to,
      term: node.term,
    });
    const message = newMessage(requestType, to);
    message.term = term;
    message.index = lastIndex;
    message.logTerm = lastTerm;
    message.context = campaign === 'transfer' ? campaignTransfer : null;
    message.priority = settings.priority;
    if (settings.commitByVote) attachCommit(node, message);
    send(node, message);
  }
}

function responseTypeOf(requestType: MessageType): MessageType {
  return requestType === MessageType.Vote ? MessageType.VoteResp : MessageType.PreVoteResp;
}

/**
 * Grants or refuses a vote (Raft paper, §5.2 and 5.4.1). Learners vote too, because they may not know of their
 * promotion yet.
 */
export function answerVote(node: RaftNode, message: RaftMessage): void {
  const { id, term, vote, log, settings } = node;
  const { lastIndex, lastTerm } = log;
  const isFreeToVote = vote === none && node.lead === none;
  // A pre-vote for a future term does not conflict with a vote in this term.
  const isFuturePreVote = message.type === MessageType.PreVote && message.term > term;
  // The candidate's log must be at least as up to date as this node's. The candidate must also have a longer log, or
  // at least this node's priority.
  const granted =
    (vote === message.from || isFreeToVote || isFuturePreVote) &&
    log.isUpToDate(message.index, message.logTerm) &&
    (message.index > lastIndex || settings.priority <= message.priority);
  const kind = granted ? 'vote-cast' : 'vote-refused';
  settings.observer?.({ id, kind, lastTerm, lastIndex, vote, term, message });
  const answer = newMessage(responseTypeOf(message.type), message.from);
  // A granted pre-vote carries the requested term, because the candidate would ignore an older one.
  answer.term = granted ? message.term : term;
  answer.reject = !granted;
  if (!granted && settings.commitByVote) attachCommit(node, answer);
  send(node, answer);
  if (!granted) {
    if (settings.commitByVote) adoptCommitFromVote(node, message);
  } else if (message.type === MessageType.Vote) {
    node.electionElapsed = 0;
    node.vote = message.from;
  }
}

/** Refuses a pre-vote of an older term, so that the candidate learns of the newer one. */
export function refuseOldPreVote(node: RaftNode, message: RaftMessage): void {
  const { id, term, vote, log } = node;
  const { lastIndex, lastTerm } = log;
  node.settings.observer?.({ id, kind: 'vote-refused', lastTerm, lastIndex, vote, term, message });
  const answer = newMessage(MessageType.PreVoteResp, message.from);
  answer.term = term;
  answer.reject = true;
  send(node, answer);
}

/**
 * Records a vote and returns the result so far. Only a member's first response counts. Source: etcd-io/raft raft.go,
 * poll.
 */
export function countVote(node: RaftNode, message: RaftMessage): VoteResult {
  const { id, term, configuration, settings } = node;
  const { from, type: answer } = message;
  const granted = !message.reject;
  settings.observer?.({ id, kind: 'vote-received', answer, granted, from, term });
  if (node.votes === null) node.votes = new Map();
  const { votes } = node;
  if (!votes.has(from)) votes.set(from, granted);
  if (settings.observer !== undefined) {
    const voterResponses = configuration.electors.map((voter) => votes.get(voter));
    const count = (isGranted: boolean) => voterResponses.filter((one) => one === isGranted).length;
    settings.observer({ id, kind: 'votes-counted', answer, granted: count(true), refused: count(false) });
  }
  return jointVote(configuration.voters, configuration.votersOutgoing, votes);
}

/** Adds the node's commit index and the term of that entry to a message. */
function attachCommit(node: RaftNode, message: RaftMessage): void {
  message.commit = node.log.committed;
  message.commitTerm = node.log.termOrZero(message.commit);
}

/**
 * Adopts the commit index that comes with a vote request or its rejection. If this commits a membership change, a
 * candidate steps down, because it counted votes by the old membership. Source: tikv/raft-rs raft.rs,
 * maybe_commit_by_vote.
 */
export function adoptCommitFromVote(node: RaftNode, message: RaftMessage): void {
  const { log } = node;
  const previousCommit = log.committed;
  if (message.commitTerm === 0 || node.role === RaftRole.Leader) return;
  if (!log.maybeCommit(message.commit, message.commitTerm)) return;
  if (node.role !== RaftRole.Follower && log.hasConfChange(previousCommit, log.committed)) {
    becomeFollower(node, node.term, none);
  }
}
