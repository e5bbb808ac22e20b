import { MessageType, none, type RaftMessage } from './message';
import type { RaftNode } from './node';

/**
 * Returns true if a correct Raft node could have sent this message to `node`. Damaged or misdirected messages must
 * not reach the handlers, which rely on the guarantees of the protocol. `App` is an append of entries, `Snap` a
 * snapshot, and `Prop` a proposal.
 */
export function isWellFormed(node: RaftNode, message: RaftMessage): boolean {
  const { type, to, term, logTerm, index, commit, rejectHint } = message;
  if (to !== none && to !== node.id) return false;
  if (
    !isNonNegativeInteger(term) ||
    !isNonNegativeInteger(logTerm) ||
    !isNonNegativeInteger(index) ||
    !isNonNegativeInteger(commit) ||
    !isNonNegativeInteger(rejectHint)
  ) {
    return false;
  }
  switch (type) {
    case MessageType.App:
      return isFromPeer(node, message) && hasEntriesInOrder(message);
    case MessageType.Snap:
      return isFromPeer(node, message) && message.snapshot !== null;
    case MessageType.Heartbeat:
    case MessageType.HeartbeatResp:
    case MessageType.TimeoutNow:
    case MessageType.Vote:
    case MessageType.PreVote:
      return isFromPeer(node, message);
    case MessageType.AppResp:
      // A leader acknowledges its own entries, but never rejects them.
      return term > 0 && !(message.reject && message.from === node.id);
    case MessageType.VoteResp:
    case MessageType.PreVoteResp:
      return term > 0;
    case MessageType.Prop:
      return message.entries.length > 0;
    case MessageType.ReadIndex:
    case MessageType.ReadIndexResp:
      // `context` identifies the read.
      return message.context !== null;
    default:
      return true;
  }
}

/** Returns true if a message comes from another node and has a term. */
function isFromPeer({ id }: RaftNode, { from, term }: RaftMessage): boolean {
  return from > 0 && from !== id && term > 0;
}

function isNonNegativeInteger(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}

/** Returns true if the entries' indexes are consecutive after the message's index, and their terms never decrease. */
function hasEntriesInOrder({ index, entries }: RaftMessage): boolean {
  let previousTerm = 0;
  let expectedIndex = index + 1;
  for (const entry of entries) {
    if (entry.index !== expectedIndex || entry.term < previousTerm) return false;
    previousTerm = entry.term;
    expectedIndex++;
  }
  return true;
}
