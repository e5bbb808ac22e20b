import { MessageType, none, type RaftMessage } from './message';
import { Outbox, type RaftNode } from './node';

/** Returns the Raft node's outbox, which holds its output until the application collects it. Creates it if needed. */
export function outboxOf(node: RaftNode): Outbox {
  if (node.outbox === null) node.outbox = new Outbox();
  return node.outbox;
}

/**
 * Queues a message and fills in its sender and term. Source: etcd-io/raft raft.go, send.
 * - A vote request or response keeps the term that the caller has set. A proposal or a read request has no term.
 * - A response to a vote or an append, even a refusal, waits in `afterAppend` until the node's state is durable
 *   (Ongaro's Raft thesis, §3.8).
 */
export function send(node: RaftNode, message: RaftMessage): void {
  if (message.from === none) message.from = node.id;
  const { type } = message;
  switch (type) {
    case MessageType.AppResp:
      message.term = node.term;
      outboxOf(node).afterAppend.push(message);
      return;
    case MessageType.VoteResp:
    case MessageType.PreVoteResp:
      outboxOf(node).afterAppend.push(message);
      return;
    case MessageType.Vote:
    case MessageType.PreVote:
    case MessageType.Prop:
    case MessageType.ReadIndex:
      break;
    default:
      message.term = node.term;
  }
  outboxOf(node).messages.push(message);
}
