import { groupJointIndex } from './group-commit';
import type { Leadership, RaftNode } from './node';
import { jointIndex } from './quorum';

/**
 * Returns the greatest log index that is replicated on a quorum, regardless of the entry's term. With group commit, it
 * must also be replicated in two commit groups, such as two zones. `incoming` are the voters, and `outgoing` are the
 * old voters during a joint membership change.
 */
function replicatedIndex(node: RaftNode, { incoming, outgoing }: Leadership): number {
  const { groupCommit } = node.extras;
  return groupCommit?.enabled === true
    ? groupJointIndex(incoming, outgoing, groupCommit.groups).index
    : jointIndex(incoming, outgoing);
}

/** Commits the entries that a quorum has. Returns true if the commit index advanced. */
export function maybeCommit(node: RaftNode, leadership: Leadership): boolean {
  return node.log.maybeCommit(replicatedIndex(node, leadership), node.term);
}

/**
 * Returns true if the leader has committed an entry of its term. Only then is its commit index up to date (Raft
 * paper, §8).
 */
export function committedInTerm(node: RaftNode): boolean {
  return node.log.termAt(node.log.committed) === node.term;
}
