/**
 * The result of giving a Raft node a message or a command. Errors are returned, not thrown, and a refused message
 * changes nothing.
 */
export enum StepResult {
  Ok,
  /**
   * The proposal was not appended: there is no leader, a leader transfer is running, too much is uncommitted, or a
   * follower may not forward it.
   */
  ProposalDropped,
  /** The message is a response from a node that is not a member of the group. */
  PeerNotFound,
  /** The message came from another node, but its type is only for use within one node. */
  LocalMessage,
  /** No correct node sends such a message. */
  Malformed,
}
