/**
 * Implements group commit: voters are assigned to commit groups, such as their zones, and an entry is committed only
 * when two groups have it. TiKV's replication mode DR Auto-Sync uses group commit so that losing a zone loses no data.
 */

import { majority } from '../../base/facts/majority';
import type { Ack } from './quorum';

/** A commit index. `byGroups` is true if voters of at least two commit groups have acknowledged it. */
export interface GroupIndex {
  readonly index: number;
  readonly byGroups: boolean;
}

/** The commit group of each voter, by the voter's id. 0 or a missing entry means no group. */
export type CommitGroups = ReadonlyMap<number, number>;

/**
 * Returns the greatest index that a majority and at least two groups have acknowledged. If the voters form fewer than
 * two groups, there are two cases. If every voter is in the one group, the majority decides. If some voters have no
 * group, the slowest voter decides. Source: tikv/raft-rs src/quorum/majority.rs, committed_index.
 */
export function groupMajorityIndex(acks: readonly Ack[], groups: CommitGroups): GroupIndex {
  if (acks.length === 0) return { index: Number.POSITIVE_INFINITY, byGroups: true };
  // `match` is the last index that a voter has acknowledged.
  const fastestFirst = [...acks].sort((one, other) => other.match - one.match);
  // The slowest voter of the fastest majority. Its index is the one that plain Raft would commit.
  const quorumVoter = fastestFirst[majority(acks.length) - 1] ?? { id: 0, match: 0 };
  let firstGroup = groups.get(quorumVoter.id) ?? 0;
  let allGrouped = true;
  // The fastest voter of a second group limits the index.
  for (const { id, match } of fastestFirst) {
    const voterGroup = groups.get(id) ?? 0;
    if (voterGroup === 0) allGrouped = false;
    else if (firstGroup === 0) firstGroup = voterGroup;
    else if (voterGroup !== firstGroup) return { index: Math.min(match, quorumVoter.match), byGroups: true };
  }
  const index = allGrouped ? quorumVoter.match : (fastestFirst.at(-1)?.match ?? 0);
  return { index, byGroups: false };
}

/**
 * Returns the group commit index during a joint membership change, in which both the new (`incoming`) and the old
 * (`outgoing`) voters must agree. Source: tikv/raft-rs src/quorum/joint.rs, committed_index.
 */
export function groupJointIndex(
  incoming: readonly Ack[],
  outgoing: readonly Ack[],
  groups: CommitGroups,
): GroupIndex {
  const incomingIndex = groupMajorityIndex(incoming, groups);
  const outgoingIndex = groupMajorityIndex(outgoing, groups);
  return {
    index: Math.min(incomingIndex.index, outgoingIndex.index),
    byGroups: incomingIndex.byGroups && outgoingIndex.byGroups,
  };
}
