/** The result of a message or a command. Errors are not thrown, and a refused message changes nothing. */
export enum StepResult {
  Ok,
  /**
   * The proposal was not appended: there is no leader, a transfer is running, too much is uncommitted, or forwarding
   * is off.
   */
  ProposalDropped,
  /** A response from a node that is not a member. */
  PeerNotFound,
  /** A local message that came from another node. */
  LocalMessage,
  /** A message that no correct node sends. */
  Malformed,
}
