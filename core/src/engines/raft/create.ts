import type { Storage } from './log/storage';
import { restoreConfiguration } from './membership/changer';
import { none } from './message';
import { RaftNode } from './node';
import { switchTo } from './reconfigure';
import { becomeFollower } from './roles/become';
import type { RaftSettings } from './settings';

/** The options for starting or restarting a Raft node, which is one member of a Raft group. */
export interface NodeOptions {
  /** A positive id. Other ids are reserved: 0 means no node, and negative ids address a node's own storage threads. */
  readonly id: number;
  readonly settings: RaftSettings;
  readonly storage: Storage;
  /** The last index that the state machine has applied, if that is beyond the start of the stored log. */
  readonly applied?: number;
}

/**
 * Starts a Raft node from its storage, as a follower without a leader. Throws a `RangeError` if the storage is
 * inconsistent. Only a lost or wrong disk can cause that, never a message. Source: etcd-io/raft raft.go, newRaft.
 */
export function createNode({ id, settings, storage, applied = 0 }: NodeOptions): RaftNode {
  if (!(id > 0)) throw new RangeError(`${id} is not the id of a node`);
  const node = new RaftNode(id, settings, storage);
  const { log } = node;
  const configuration = restoreConfiguration(storage.confState);
  // A string is the reason why the stored membership is invalid.
  if (typeof configuration === 'string')
    throw new RangeError(`the membership in storage is ${configuration}`);
  switchTo(node, configuration, new Set());
  const { term, vote, commit } = storage.hardState;
  const hasSavedState = term !== 0 || vote !== none || commit !== 0;
  if (hasSavedState) {
    if (commit < log.committed || commit > log.lastIndex) {
      throw new RangeError(`commit ${commit} is not between ${log.committed} and ${log.lastIndex}`);
    }
    log.committed = commit;
    node.term = term;
    node.vote = vote;
  }
  if (applied > 0 && !log.appliedTo(applied, 0)) {
    throw new RangeError(`applied ${applied} is not between ${log.applied} and ${log.committed}`);
  }
  becomeFollower(node, node.term, none);
  // Mark this state as saved, because it came from storage. Otherwise the node would ask the application to write it.
  node.acceptedTerm = node.term;
  node.acceptedVote = node.vote;
  node.acceptedCommit = log.committed;
  const { lastIndex, lastTerm, committed } = log;
  settings.observer?.({
    id,
    kind: 'created',
    voters: configuration.electors,
    term: node.term,
    committed,
    applied: log.applied,
    lastIndex,
    lastTerm,
  });
  return node;
}
