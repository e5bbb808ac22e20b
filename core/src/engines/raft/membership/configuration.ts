/**
 * Defines the membership ("configuration") of a Raft group. While several voters change, the configuration is joint:
 * a decision needs a majority of the old voters and a majority of the new ones, its two "halves".
 */

/** The members of a group, as snapshots and storage record them. The lists may be in any order. */
export interface ConfState {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  /** The old voters of a joint configuration, its "outgoing half". Empty if the configuration is not joint. */
  readonly votersOutgoing: readonly number[];
  /** Outgoing voters that become learners as soon as the joint configuration is left. */
  readonly learnersNext: readonly number[];
  /** True if the leader ends the joint configuration by itself, without a request from the application. */
  readonly autoLeave: boolean;
}

/**
 * A membership, with lists derived from it. It is immutable, so the members of a group and their snapshots can share
 * one object, and so can all groups with the same member ids. Source: etcd-io/raft tracker/tracker.go, Config;
 * Ongaro's Raft thesis, §4.3.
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
  /** The electors and the learners. A leader replicates its log to all of them. */
  readonly members: readonly number[];

  /** Accepts lists in any order, and drops duplicates. */
  constructor({ voters, votersOutgoing, learners, learnersNext, autoLeave }: ConfState) {
    this.voters = sortedUnique(voters);
    this.votersOutgoing = sortedUnique(votersOutgoing);
    this.learners = sortedUnique(learners);
    this.learnersNext = sortedUnique(learnersNext);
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

const noIds: readonly number[] = [];

function sortedUnique(ids: readonly number[]): readonly number[] {
  return ids.length === 0 ? noIds : [...new Set(ids)].sort((one, other) => one - other);
}

function union(one: readonly number[], other: readonly number[]): readonly number[] {
  return other.length === 0 ? one : sortedUnique([...one, ...other]);
}

/** Returns a configuration of these voters and learners that is not joint. */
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
  return [...one].sort((left, right) => left - right).every((id, index) => id === sorted[index]);
}
