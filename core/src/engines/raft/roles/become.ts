/** Changes the role of a Raft node, which is one member of a Raft group. */

import { appendEntries } from '../append';
import { emptyEntry } from '../log/entry';
import { none } from '../message';
import { Leadership, type RaftNode } from '../node';
import { RaftRole } from '../role';

/**
 * Makes the node a follower in `term`. `lead` is the leader's id, or `none`. Source: etcd-io/raft raft.go,
 * becomeFollower.
 */
export function becomeFollower(node: RaftNode, term: number, lead: number): void {
  reset(node, term);
  node.lead = lead;
  enter(node, RaftRole.Follower);
}

/**
 * Makes the node a pre-candidate. It keeps its term and vote, and only tests whether it would win an election (Ongaro's
 * Raft thesis, §9.6).
 */
export function becomePreCandidate(node: RaftNode): void {
  assertRoleIsNot(node, RaftRole.Leader);
  node.votes = new Map();
  node.lead = none;
  enter(node, RaftRole.PreCandidate);
}

export function becomeCandidate(node: RaftNode): void {
  assertRoleIsNot(node, RaftRole.Leader);
  reset(node, node.term + 1);
  // Drop any request for a snapshot, because a candidate has no leader to send one.
  if (node.extras.requestedSnapshot !== 0) node.extras = { ...node.extras, requestedSnapshot: 0 };
  node.vote = node.id;
  node.votes = new Map();
  enter(node, RaftRole.Candidate);
}

/**
 * Makes the node the leader, and appends an empty entry, because a leader can commit older entries only together with
 * one of its own term (Raft paper, §5.4.2 and 8).
 */
export function becomeLeader(node: RaftNode): void {
  assertRoleIsNot(node, RaftRole.Follower);
  const { term, log, configuration } = node;
  reset(node, term);
  node.lead = node.id;
  const leadership = new Leadership();
  const { lastIndex } = log;
  // Track every member's replication from the end of the log. Only the leader itself is known to be active.
  leadership.adopt(configuration, lastIndex + 1, new Set());
  for (const progress of leadership.progress) progress.recentActive = false;
  const ownProgress = leadership.get(node.id);
  if (ownProgress !== undefined) {
    ownProgress.match = lastIndex;
    ownProgress.becomeReplicate();
    ownProgress.recentActive = true;
  }
  // Accept no membership change until the last entry is applied, because the unapplied entries may already include
  // one. Assuming so is cheaper than scanning the entries.
  leadership.pendingConfIndex = lastIndex;
  node.leadership = leadership;
  node.role = RaftRole.Leader;
  appendEntries(node, leadership, [emptyEntry]);
  enter(node, RaftRole.Leader);
}

/** Enters `term`, forgets the leader and the state of the old role, and draws a new election timeout. */
function reset(node: RaftNode, term: number): void {
  if (node.term !== term) {
    node.term = term;
    node.vote = none;
  }
  const { minElectionTicks, maxElectionTicks, random } = node.settings;
  node.lead = none;
  node.electionElapsed = 0;
  node.electionTimeout = minElectionTicks + random(maxElectionTicks - minElectionTicks);
  node.votes = null;
  node.leadership = null;
}

function enter(node: RaftNode, role: RaftRole): void {
  node.role = role;
  node.settings.observer?.({ id: node.id, kind: 'became', role, term: node.term });
}

/**
 * Throws if the node has a role from which the caller's transition is not allowed. No Raft message can cause such a
 * transition, so it is a bug in the caller.
 */
function assertRoleIsNot(node: RaftNode, forbiddenRole: RaftRole): void {
  if (node.role === forbiddenRole)
    throw new Error(`node ${node.id}: invalid role change from ${RaftRole[forbiddenRole]}`);
}
