/** The current role of a node. The numbers are in the order of etcd-io/raft. */
export enum Role {
  Follower,
  Candidate,
  Leader,
  PreCandidate,
}
