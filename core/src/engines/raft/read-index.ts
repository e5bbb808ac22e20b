import { committedInTerm } from './commit';
import { type Message, MessageType, newMessage, none } from './message';
import type { Leadership, RaftNode } from './node';
import { jointVote } from './quorum';
import { ReadQueue } from './reads';
import { broadcastHeartbeat } from './replicate';
import { outboxOf, send } from './send';

/**
 * Handles a request for a read index on the leader (thesis 6.4). etcd-io/raft answers at once if there is a single
 * voter. Here that voter also commits an entry of its term first, because a crash may have lost its latest commit
 * index.
 */
export function leaderRead(node: RaftNode, leadership: Leadership, request: Message): void {
  if (committedInTerm(node)) {
    serve(node, leadership, request);
  } else if (node.settings.rejectEarlyReads) {
    node.settings.observer?.({ id: node.id, kind: 'read-before-commit' });
  } else {
    readsOf(leadership).early.push(request);
  }
}

/** Serves the reads that were waiting for the first commit of the term. */
export function releaseEarlyReads(node: RaftNode, leadership: Leadership): void {
  const { reads } = leadership;
  if (reads === null || reads.early.length === 0 || !committedInTerm(node)) return;
  const requests = reads.early;
  reads.early = [];
  for (const request of requests) serve(node, leadership, request);
}

/** Answers a read at once under a lease or with a single voter, and otherwise after a quorum answers a heartbeat. */
function serve(node: RaftNode, leadership: Leadership, request: Message): void {
  const { context } = request;
  if (context === null) return;
  if (node.settings.leaseReads || decidesAlone(node)) {
    answer(node, request, node.log.committed);
    return;
  }
  const reads = readsOf(leadership);
  reads.add(context, node.log.committed, request);
  reads.acknowledge(node.id, context);
  broadcastHeartbeat(node, leadership, context);
}

/** Returns true if the node is the only voter. A removed or demoted leader may still lead a group whose voter is another. */
function decidesAlone({ id, configuration }: RaftNode): boolean {
  return configuration.isSingleton && configuration.electors.includes(id);
}

function readsOf(leadership: Leadership): ReadQueue {
  if (leadership.reads === null) leadership.reads = new ReadQueue();
  return leadership.reads;
}

/** Records that a member has confirmed the leader for a read, and answers the reads that now have a quorum. */
export function readAcknowledged(
  node: RaftNode,
  leadership: Leadership,
  from: number,
  context: string,
): void {
  const { voters, votersOutgoing } = node.configuration;
  const acks = leadership.reads?.acknowledge(from, context);
  if (acks === undefined || jointVote(voters, votersOutgoing, acks) !== 'won') return;
  for (const { request, index } of leadership.reads?.advance(context) ?? []) answer(node, request, index);
}

/**
 * Checks pending reads after a membership change, which may have shrunk the quorum. Source: tikv/raft-rs raft.rs,
 * post_conf_change.
 */
export function recheckReads(node: RaftNode, leadership: Leadership): void {
  const newest = leadership.reads?.newest ?? null;
  if (newest !== null) readAcknowledged(node, leadership, node.id, newest);
}

function answer(node: RaftNode, request: Message, index: number): void {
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
