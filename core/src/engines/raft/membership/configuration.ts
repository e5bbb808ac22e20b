/** The members of a group, as snapshots and storage record them. The lists may be in any order. */
export interface ConfState {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  /** The voters of the old half of a joint configuration. Empty if the configuration is not joint. */
  readonly votersOutgoing: readonly number[];
  /** Outgoing voters that become learners as soon as the joint configuration is left. */
  readonly learnersNext: readonly number[];
  readonly autoLeave: boolean;
}

/**
 * A membership, with lists derived from it. It is immutable, so the nodes of a group and their snapshots share it, as
 * can all groups with the same ids. Source: etcd-io/raft tracker/tracker.go, Config; thesis 4.3 for joint ones.
 */
export class Configuration implements ConfState {
  /** The voters, or the incoming half of a joint configuration. All lists are in ascending order. */
  readonly voters: readonly number[];
  readonly votersOutgoing: readonly number[];
  readonly learners: readonly number[];
  readonly learnersNext: readonly number[];
  readonly autoLeave: boolean;
  /** The voters of both halves. They are asked for votes, and may campaign. */
  readonly electors: readonly number[];
  /** The electors and learners, to all of which a leader replicates. */
  readonly members: readonly number[];

  /** Accepts lists in any order, and drops duplicates. */
  constructor({ voters, votersOutgoing, learners, learnersNext, autoLeave }: ConfState) {
    this.voters = ascending(voters);
    this.votersOutgoing = ascending(votersOutgoing);
    this.learners = ascending(learners);
    this.learnersNext = ascending(learnersNext);
    this.autoLeave = autoLeave;
    this.electors = union(this.voters, this.votersOutgoing);
    this.members = union(this.electors, this.learners);
  }

  /** True if decisions need a majority of both halves. */
  get isJoint(): boolean {
    return this.votersOutgoing.length > 0;
  }

  /** True if a single voter decides alone. */
  get isSingleton(): boolean {
    return this.voters.length === 1 && this.votersOutgoing.length === 0;
  }
}

const nobody: readonly number[] = [];

function ascending(ids: readonly number[]): readonly number[] {
  return ids.length === 0 ? nobody : [...new Set(ids)].sort((one, other) => one - other);
}

function union(one: readonly number[], other: readonly number[]): readonly number[] {
  return other.length === 0 ? one : ascending([...one, ...other]);
}

/** Returns a simple configuration of these voters and learners. */
export function configurationOf(voters: readonly number[], learners: readonly number[] = []): Configuration {
  return new Configuration({ voters, learners, votersOutgoing: [], learnersNext: [], autoLeave: false });
}

/** The configuration of a group without members. */
export const emptyConfiguration: Configuration = configurationOf([]);

/** Returns true if both states have the same members in the same roles, in any order. */
export function sameConfState(one: ConfState, other: ConfState): boolean {
  return (
    one.autoLeave === other.autoLeave &&
    sameIds(one.voters, other.voters) &&
    sameIds(one.learners, other.learners) &&
    sameIds(one.votersOutgoing, other.votersOutgoing) &&
    sameIds(one.learnersNext, other.learnersNext)
  );
}

function sameIds(one: readonly number[], other: readonly number[]): boolean {
  if (one.length !== other.length) return false;
  const sorted = [...other].sort((left, right) => left - right);
  return [...one].sort((left, right) => left - right).every((id, at) => id === sorted[at]);
}
