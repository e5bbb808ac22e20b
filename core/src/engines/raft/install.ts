import type { RaftSnapshot } from './log/snapshot';
import { restoreConfiguration } from './membership/changer';
import type { RaftMessage } from './message';
import type { RaftNode } from './node';
import { acknowledgeAppend } from './receive';
import { switchTo } from './reconfigure';
import { StepResult } from './step-result';

/** Handles a snapshot on a follower (Raft paper, §7). Source: etcd-io/raft raft.go, handleSnapshot. */
export function receiveSnapshot(node: RaftNode, { from, snapshot }: RaftMessage): StepResult {
  if (snapshot === null) return StepResult.Malformed;
  const { id, log } = node;
  const { index, term } = snapshot;
  const isInstalled = install(node, snapshot);
  const kind = isInstalled ? 'snapshot-accepted' : 'snapshot-ignored';
  node.settings.observer?.({ id, kind, committed: log.committed, index, term });
  acknowledgeAppend(node, from, isInstalled ? log.lastIndex : log.committed);
  return StepResult.Ok;
}

/**
 * Installs a snapshot. Returns false if it is outdated or unusable, or if the log already has its entries. Source:
 * etcd-io/raft raft.go, restore.
 */
function install(node: RaftNode, snapshot: RaftSnapshot): boolean {
  const { id, log } = node;
  const { index, term, confState } = snapshot;
  const observer = node.settings.observer;
  const { requestedSnapshot } = node.extras;
  // A follower can request a snapshot to repair its data. `requestedSnapshot` is the minimum index that it asked for,
  // or 0. The follower installs such a snapshot even if it already has the entries.
  const isRequested = requestedSnapshot !== 0 && index >= requestedSnapshot;
  if (index < log.committed || (index === log.committed && !isRequested)) return false;
  const configuration = restoreConfiguration(confState);
  // A string is the reason why the snapshot's membership is invalid.
  if (typeof configuration === 'string') {
    observer?.({ id, kind: 'snapshot-unsound', committed: log.committed, index, term });
    return false;
  }
  if (!configuration.members.includes(id)) {
    observer?.({ id, kind: 'snapshot-without-self', committed: log.committed, index, term });
    return false;
  }
  if (!isRequested && log.matches(index, term)) {
    const { committed, lastIndex, lastTerm } = log;
    observer?.({ id, kind: 'fast-forwarded', committed, lastIndex, lastTerm, index, term });
    log.commitTo(index);
    return false;
  }
  log.restore(snapshot);
  // The empty set means that no member's progress is reset; only a leader tracks progress.
  switchTo(node, configuration, new Set());
  node.extras = { ...node.extras, requestedSnapshot: 0 };
  const { committed, lastIndex, lastTerm } = log;
  observer?.({ id, kind: 'restored', committed, lastIndex, lastTerm, index, term });
  return true;
}
