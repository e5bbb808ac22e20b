/**
 * The current role of a Raft node. A pre-candidate asks whether it would win before it starts a real election. The
 * numeric values match those of etcd-io/raft.
 */
export enum RaftRole {
  Follower,
  Candidate,
  Leader,
  PreCandidate,
}
