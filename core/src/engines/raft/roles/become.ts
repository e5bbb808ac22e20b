import { appendEntries } from '../append';
import { emptyEntry } from '../log/entry';
import { none } from '../message';
import { Leadership, type RaftNode } from '../node';
import { Role } from '../role';

/** Makes the node a follower of `lead`, which may be `none`, in a term. Source: etcd-io/raft raft.go, becomeFollower. */
export function becomeFollower(node: RaftNode, term: number, lead: number): void {
  reset(node, term);
  node.lead = lead;
  enter(node, Role.Follower);
}

/** Makes the node a pre-candidate, which tests whether it would win without changing its term or vote (thesis 9.6). */
export function becomePreCandidate(node: RaftNode): void {
  refuse(node, Role.Leader);
  node.votes = new Map();
  node.lead = none;
  enter(node, Role.PreCandidate);
}

export function becomeCandidate(node: RaftNode): void {
  refuse(node, Role.Leader);
  reset(node, node.term + 1);
  // A candidate has no leader to ask for a snapshot.
  if (node.extras.requestedSnapshot !== 0) node.extras = { ...node.extras, requestedSnapshot: 0 };
  node.vote = node.id;
  node.votes = new Map();
  enter(node, Role.Candidate);
}

/** Makes the node the leader, and appends the empty entry that its first commit needs (paper 5.4.2 and 8). */
export function becomeLeader(node: RaftNode): void {
  refuse(node, Role.Follower);
  const { term, log, configuration } = node;
  reset(node, term);
  node.lead = node.id;
  const leadership = new Leadership();
  const { lastIndex } = log;
  leadership.adopt(configuration, lastIndex + 1, new Set());
  for (const progress of leadership.progress) progress.recentActive = false;
  const own = leadership.get(node.id);
  if (own !== undefined) {
    own.match = lastIndex;
    own.becomeReplicate();
    own.recentActive = true;
  }
  // The last entries may include a membership change. Waiting until they are applied is cheaper than scanning them.
  leadership.pendingConfIndex = lastIndex;
  node.leadership = leadership;
  node.role = Role.Leader;
  appendEntries(node, leadership, [emptyEntry]);
  enter(node, Role.Leader);
}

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

function enter(node: RaftNode, role: Role): void {
  node.role = role;
  node.settings.observer?.({ id: node.id, kind: 'became', role, term: node.term });
}

/** Throws if the node has the role `from`. No message can cause that transition, so it is a bug in the caller. */
function refuse(node: RaftNode, from: Role): void {
  if (node.role === from) throw new Error(`node ${node.id} cannot change its role so from ${Role[from]}`);
}
