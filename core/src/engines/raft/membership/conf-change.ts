/**
 * Defines the requests that change the membership of a Raft group. A change of several voters goes through a joint
 * configuration: an intermediate state in which a decision needs a majority of both the old and the new voters.
 */

/** The kind of change to one node. */
export enum ChangeType {
  AddVoter,
  Remove,
  /** Leaves the membership unchanged. Applications use it to attach data to a node. */
  Update,
  AddLearner,
}

/** How the group gets from one membership to the next. */
export enum Transition {
  /** Applies one change directly, and several through a joint configuration that ends automatically. */
  Auto,
  /** Uses a joint configuration that ends automatically. */
  JointImplicit,
  /** Uses a joint configuration that the application must end. */
  JointExplicit,
}

export interface SingleChange {
  readonly type: ChangeType;
  /** The node's id. An application sets it to 0 to cancel a change. */
  readonly id: number;
}

/** A membership change. Empty `changes` with the `Auto` transition are the request to exit the joint configuration. */
export interface ConfChange {
  readonly transition: Transition;
  readonly changes: readonly SingleChange[];
}

export const leaveJoint: ConfChange = { transition: Transition.Auto, changes: [] };

/** Returns true for the request to leave a joint configuration. Source: etcd-io/raft raftpb/confchange.go, LeaveJoint. */
export function isLeaveJoint(change: ConfChange): boolean {
  return change.transition === Transition.Auto && change.changes.length === 0;
}

/**
 * Returns how the change enters a joint configuration, or undefined if it is a simple change. Source: etcd-io/raft
 * raftpb/confchange.go, EnterJoint.
 */
export function jointOptionsOf(change: ConfChange): { readonly autoLeave: boolean } | undefined {
  if (change.transition === Transition.Auto && change.changes.length <= 1) return undefined;
  return { autoLeave: change.transition !== Transition.JointExplicit };
}
