/**
 * Implements Raft's ReadIndex. Before a read is served, the leader confirms that it still leads, and answers with its
 * commit index, the "read index". The read is safe once that index is applied. A string, the context, identifies each
 * read.
 */

import { committedInTerm } from './commit';
import { MessageType, newMessage, none, type RaftMessage } from './message';
import type { Leadership, RaftNode } from './node';
import { jointVote } from './quorum';
import { ReadQueue } from './reads';
import { broadcastHeartbeat } from './replicate';
import { outboxOf, send } from './send';

/**
 * Handles a request for a read index on the leader (Ongaro's Raft thesis, §6.4). The request must wait until the leader
 * has committed an entry of its term. Unlike in etcd-io/raft, even a sole voter waits, because it may have lost its
 * latest commit index in a crash.
 */
export function handleReadOnLeader(node: RaftNode, leadership: Leadership, request: RaftMessage): void {
  if (committedInTerm(node)) {
    confirmAndAnswer(node, leadership, request);
  } else if (node.settings.rejectEarlyReads) {
    node.settings.observer?.({ id: node.id, kind: 'read-before-commit' });
  } else {
    readQueueOf(leadership).earlyRequests.push(request);
  }
}

/** Serves the reads that were waiting for the first commit of the term. */
export function releaseEarlyReads(node: RaftNode, leadership: Leadership): void {
  const { reads } = leadership;
  if (reads === null || reads.earlyRequests.length === 0 || !committedInTerm(node)) return;
  const requests = reads.earlyRequests;
  reads.earlyRequests = [];
  for (const request of requests) confirmAndAnswer(node, leadership, request);
}

/**
 * Answers a read at once if the leader relies on its lease or is the only voter. Otherwise sends heartbeats, and the
 * answer follows when a quorum has responded.
 */
function confirmAndAnswer(node: RaftNode, leadership: Leadership, request: RaftMessage): void {
  const { context } = request;
  if (context === null) return;
  if (node.settings.leaseReads || decidesAlone(node)) {
    answerRead(node, request, node.log.committed);
    return;
  }
  const reads = readQueueOf(leadership);
  reads.add(context, node.log.committed, request);
  reads.acknowledge(node.id, context);
  broadcastHeartbeat(node, leadership, context);
}

/**
 * Returns true if the node is the only voter. Counting the voters is not enough: a leader that was removed or demoted
 * may still lead while the only voter is another node.
 */
function decidesAlone({ id, configuration }: RaftNode): boolean {
  return configuration.isSingleton && configuration.electors.includes(id);
}

function readQueueOf(leadership: Leadership): ReadQueue {
  if (leadership.reads === null) leadership.reads = new ReadQueue();
  return leadership.reads;
}

/**
 * Records that a member has confirmed the leader for a read, and answers the reads that now have a quorum. During a
 * joint membership change, that takes a majority of both the new and the old (outgoing) voters.
 */
export function readAcknowledged(
  node: RaftNode,
  leadership: Leadership,
  from: number,
  context: string,
): void {
  const { voters, votersOutgoing } = node.configuration;
  const acks = leadership.reads?.acknowledge(from, context);
  if (acks === undefined || jointVote(voters, votersOutgoing, acks) !== 'won') return;
  for (const { request, index } of leadership.reads?.takeThrough(context) ?? [])
    answerRead(node, request, index);
}

/**
 * Checks pending reads after a membership change, which may have shrunk the quorum. Source: tikv/raft-rs raft.rs,
 * post_conf_change.
 */
export function recheckReads(node: RaftNode, leadership: Leadership): void {
  const newest = leadership.reads?.newest ?? null;
  if (newest !== null) readAcknowledged(node, leadership, node.id, newest);
}

/** Gives the read index to the requester: the local application, or the follower that forwarded the request. */
function answerRead(node: RaftNode, request: RaftMessage, index: number): void {
  const { from, context } = request;
  if (context === null) return;
  if (from === none || from === node.id) {
    outboxOf(node).readStates.push({ index, context });
    return;
  }
  const message = newMessage(MessageType.ReadIndexResp, from);
  message.index = index;
  message.context = context;
  send(node, message);
}
