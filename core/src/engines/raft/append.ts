import { type LogEntry, payloadBytesOf } from './log/entry';
import { MessageType, newMessage } from './message';
import type { Leadership, RaftNode } from './node';
import { send } from './send';

/**
 * Appends proposals to the leader's log. The leader acknowledges them to itself once they are durable. Returns false
 * without appending if they would exceed the limit on uncommitted bytes. Empty entries are always accepted, and so is
 * any proposal while nothing is uncommitted. Source: etcd-io/raft raft.go, appendEntry.
 */
export function appendEntries(
  node: RaftNode,
  leadership: Leadership,
  proposals: readonly LogEntry[],
): boolean {
  const bytes = payloadBytesOf(proposals);
  const uncommittedBytes = leadership.uncommittedBytes;
  if (uncommittedBytes > 0 && bytes > 0 && uncommittedBytes + bytes > node.settings.maxUncommittedBytes) {
    node.settings.observer?.({ id: node.id, kind: 'proposal-over-limit' });
    return false;
  }
  leadership.uncommittedBytes = uncommittedBytes + bytes;
  const { log, term } = node;
  let index = log.lastIndex;
  const entries: LogEntry[] = [];
  for (const { type, data, bytes, change } of proposals) {
    index++;
    entries.push({ term, index, type, data, bytes, change });
  }
  log.append(entries);
  const selfAck = newMessage(MessageType.AppResp, node.id);
  selfAck.index = index;
  send(node, selfAck);
  return true;
}
