/**
 * Computes the membership ("configuration") of a Raft group after a change. A change of several voters goes through a
 * joint configuration, in which a decision needs a majority of the old voters (the outgoing half) and of the new ones
 * (the incoming half).
 */

import { ChangeType, type ConfChange, isLeaveJoint, jointOptionsOf, type SingleChange } from './conf-change';
import { Configuration, type ConfState, configurationOf, sameConfState } from './configuration';

/** The reason why a membership change is invalid. The configuration is then unchanged. */
export type ChangeRefusal =
  | 'not-joint'
  | 'already-joint'
  | 'joint-without-voters'
  | 'simple-while-joint'
  | 'more-than-one-voter'
  | 'no-voter-left'
  | 'unsound-conf-state';

/**
 * The configuration after a change. `addedIds` are the members that the change added, or removed and added again, so
 * a leader must track their replication from the start.
 */
export interface ChangedConfiguration {
  readonly configuration: Configuration;
  readonly addedIds: ReadonlySet<number>;
}

/** Returns the configuration after a committed change. Source: etcd-io/raft raft.go, applyConfChange. */
export function configurationAfter(
  configuration: Configuration,
  change: ConfChange,
): ChangedConfiguration | ChangeRefusal {
  if (isLeaveJoint(change)) return leaveJointConfiguration(configuration);
  const joint = jointOptionsOf(change);
  return joint === undefined
    ? applySimpleChange(configuration, change.changes)
    : enterJointConfiguration(configuration, joint.autoLeave, change.changes);
}

/**
 * Applies changes without a joint configuration. They may add or remove at most one voter, so that the old and new
 * majorities overlap (Ongaro's Raft thesis, §4.1).
 */
export function applySimpleChange(
  configuration: Configuration,
  changes: readonly SingleChange[],
): ChangedConfiguration | ChangeRefusal {
  if (configuration.isJoint) return 'simple-while-joint';
  const draft = new Draft(configuration, []);
  if (!draft.apply(changes)) return 'no-voter-left';
  return draft.countChangedVoters(configuration) > 1 ? 'more-than-one-voter' : draft.build(false);
}

/**
 * Enters a joint configuration: the current voters become the outgoing half, and the changes apply to the incoming half
 * (Ongaro's Raft thesis, §4.3). With `autoLeave`, the leader ends the joint configuration by itself.
 */
export function enterJointConfiguration(
  configuration: Configuration,
  autoLeave: boolean,
  changes: readonly SingleChange[],
): ChangedConfiguration | ChangeRefusal {
  if (configuration.isJoint) return 'already-joint';
  if (configuration.voters.length === 0) return 'joint-without-voters';
  const draft = new Draft(configuration, configuration.voters);
  return draft.apply(changes) ? draft.build(autoLeave) : 'no-voter-left';
}

/** Leaves a joint configuration: keeps the incoming voters, and turns the demoted voters (`learnersNext`) into learners. */
export function leaveJointConfiguration(configuration: Configuration): ChangedConfiguration | ChangeRefusal {
  if (!configuration.isJoint) return 'not-joint';
  const learners = [...configuration.learners, ...configuration.learnersNext];
  return { configuration: configurationOf(configuration.voters, learners), addedIds: new Set() };
}

/**
 * Rebuilds a configuration from the `state` saved in a snapshot or in storage. Starts with the outgoing voters and
 * applies the changes that lead to `state`. Refuses if the result differs from `state`. Source: etcd-io/raft
 * confchange/restore.go.
 */
export function restoreConfiguration(state: ConfState): Configuration | ChangeRefusal {
  if (state instanceof Configuration) return state;
  const changeOfType = (type: ChangeType) => (id: number) => ({ type, id });
  const voters = state.voters.map(changeOfType(ChangeType.AddVoter));
  const learners = [...state.learners, ...state.learnersNext].map(changeOfType(ChangeType.AddLearner));
  const outgoing = state.votersOutgoing;
  const draft = new Draft(configurationOf(outgoing), outgoing);
  const hasVoters = draft.apply([...outgoing.map(changeOfType(ChangeType.Remove)), ...voters, ...learners]);
  // Only a group without any members may have no voter.
  if (!hasVoters && learners.length + outgoing.length > 0) return 'no-voter-left';
  const { configuration } = draft.build(state.autoLeave && outgoing.length > 0);
  return sameConfState(state, configuration) ? configuration : 'unsound-conf-state';
}

/** A mutable configuration to which changes are applied. Source: etcd-io/raft confchange/confchange.go, Changer. */
class Draft {
  private readonly incoming: Set<number>;
  private readonly outgoing: ReadonlySet<number>;
  private readonly learners: Set<number>;
  private readonly learnersNext: Set<number>;
  private readonly members: Set<number>;
  private readonly addedIds = new Set<number>();

  constructor(configuration: Configuration, outgoing: readonly number[]) {
    this.incoming = new Set(configuration.voters);
    this.outgoing = new Set(outgoing);
    this.learners = new Set(configuration.learners);
    this.learnersNext = new Set(configuration.learnersNext);
    this.members = new Set(configuration.members);
  }

  /** Applies the changes, except cancelled ones, whose id is 0. Returns false if no voter is left. */
  apply(changes: readonly SingleChange[]): boolean {
    for (const { type, id } of changes) {
      if (id === 0) continue;
      switch (type) {
        case ChangeType.AddVoter:
          this.addVoter(id);
          break;
        case ChangeType.AddLearner:
          this.addLearner(id);
          break;
        case ChangeType.Remove:
          this.remove(id);
          break;
        case ChangeType.Update:
          break;
      }
    }
    return this.incoming.size > 0;
  }

  /** Returns how many voters were added or removed since `original`. */
  countChangedVoters(original: Configuration): number {
    const removedCount = original.voters.filter((id) => !this.incoming.has(id)).length;
    return removedCount + [...this.incoming].filter((id) => !original.voters.includes(id)).length;
  }

  build(autoLeave: boolean): ChangedConfiguration {
    const configuration = new Configuration({
      voters: [...this.incoming],
      votersOutgoing: [...this.outgoing],
      learners: [...this.learners],
      learnersNext: [...this.learnersNext],
      autoLeave,
    });
    return { configuration, addedIds: this.addedIds };
  }

  private addVoter(id: number): void {
    this.addMember(id);
    this.learners.delete(id);
    this.learnersNext.delete(id);
    this.incoming.add(id);
  }

  /**
   * Adds a learner. An outgoing voter cannot also be a learner, so it waits in `learnersNext` until the joint
   * configuration ends.
   */
  private addLearner(id: number): void {
    if (this.learners.has(id)) return;
    this.addMember(id);
    this.incoming.delete(id);
    if (this.outgoing.has(id)) this.learnersNext.add(id);
    else this.learners.add(id);
  }

  private remove(id: number): void {
    this.incoming.delete(id);
    this.learners.delete(id);
    this.learnersNext.delete(id);
    if (!this.outgoing.has(id)) this.members.delete(id);
  }

  private addMember(id: number): void {
    if (this.members.has(id)) return;
    this.members.add(id);
    this.addedIds.add(id);
  }
}
