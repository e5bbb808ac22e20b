/** Updates a Raft node after the application has written its entries to disk, or has applied them. */

import { encodedBytesOf, payloadBytesOf } from './log/entry';
import type { RaftSnapshot } from './log/snapshot';
import { isLocalThread, MessageType, none, type RaftMessage } from './message';
import type { RaftNode } from './node';
import { proposeLeave } from './propose';
import { StepResult } from './step-result';

/**
 * Records that a write is durable. The write was requested in `term`, and holds a snapshot, or entries up to `index`,
 * or both. `logTerm` is the term of the entry at `index`, and `index` is 0 if there are no entries. Source:
 * etcd-io/raft raft.go, MsgStorageAppendResp.
 */
export function recordWritten(
  node: RaftNode,
  term: number,
  index: number,
  logTerm: number,
  snapshot: RaftSnapshot | null,
): void {
  if (index !== 0) {
    // Ignore a write from an older term: its entries may have been replaced by ones that are not durable yet.
    if (term < node.term) {
      node.settings.observer?.({
        id: node.id,
        kind: 'lower-term-append',
        messageTerm: term,
        term: node.term,
      });
    } else {
      node.log.stableTo(index, logTerm);
    }
  }
  if (snapshot === null) return;
  node.log.stableSnapshotTo(snapshot.index);
  recordApplied(node, snapshot.index, 0, 0);
}

/**
 * Records that the application has applied entries up to `index`. `encodedBytes` is their full size, and
 * `payloadBytes` the size of their commands. Once a joint configuration with `autoLeave` is applied, the leader
 * proposes to leave it. Source: etcd-io/raft raft.go, appliedTo.
 */
export function recordApplied(
  node: RaftNode,
  index: number,
  encodedBytes: number,
  payloadBytes: number,
): void {
  const { log, leadership } = node;
  if (!log.appliedTo(Math.max(index, log.applied), encodedBytes) || leadership === null) return;
  if (node.configuration.autoLeave && log.applied >= leadership.pendingConfIndex) {
    proposeLeave(node, leadership);
  }
  leadership.uncommittedBytes = Math.max(0, leadership.uncommittedBytes - payloadBytes);
}

/** Handles a response from one of the two storage threads: one writes the log, and the other applies entries. */
export function stepStorage(node: RaftNode, message: RaftMessage): StepResult {
  const { type, from, term, index, logTerm, snapshot, entries } = message;
  if (!isLocalThread(from) && from !== none && from !== node.id) return StepResult.LocalMessage;
  if (type === MessageType.StorageAppendResp) {
    recordWritten(node, term, index, logTerm, snapshot);
    return StepResult.Ok;
  }
  const lastEntry = entries.at(-1);
  if (lastEntry === undefined) return StepResult.Ok;
  // Entries beyond `applying` were never handed out, so they cannot have been applied.
  if (lastEntry.index > node.log.applying) return StepResult.Malformed;
  recordApplied(node, lastEntry.index, encodedBytesOf(entries), payloadBytesOf(entries));
  return StepResult.Ok;
}
