import { majority } from '../../base/facts/majority';
import type { Ack } from './quorum';

/** A commit index, and whether at least two groups of stores have acknowledged it. */
export interface GroupIndex {
  readonly index: number;
  readonly byGroups: boolean;
}

/** The group of each voter, such as its zone. 0 or a missing entry means no group. */
export type CommitGroups = ReadonlyMap<number, number>;

/**
 * Returns the greatest index that a majority and at least two groups have acknowledged. DR Auto-Sync commits by this
 * rule, so that losing a site loses no data. If there is only one group, the majority decides when every voter has a
 * group, and the slowest voter decides otherwise. Source: tikv/raft-rs src/quorum/majority.rs, committed_index.
 */
export function groupMajorityIndex(acks: readonly Ack[], groups: CommitGroups): GroupIndex {
  if (acks.length === 0) return { index: Number.POSITIVE_INFINITY, byGroups: true };
  const fastest = [...acks].sort((one, other) => other.match - one.match);
  const quorum = fastest[majority(acks.length) - 1] ?? { id: 0, match: 0 };
  let group = groups.get(quorum.id) ?? 0;
  let allGrouped = true;
  for (const { id, match } of fastest) {
    const own = groups.get(id) ?? 0;
    if (own === 0) allGrouped = false;
    else if (group === 0) group = own;
    else if (own !== group) return { index: Math.min(match, quorum.match), byGroups: true };
  }
  const index = allGrouped ? quorum.match : (fastest.at(-1)?.match ?? 0);
  return { index, byGroups: false };
}

/**
 * Returns the group commit index of both halves of a joint configuration. Source: tikv/raft-rs src/quorum/joint.rs,
 * committed_index.
 */
export function groupJointIndex(
  incoming: readonly Ack[],
  outgoing: readonly Ack[],
  groups: CommitGroups,
): GroupIndex {
  const one = groupMajorityIndex(incoming, groups);
  const other = groupMajorityIndex(outgoing, groups);
  return { index: Math.min(one.index, other.index), byGroups: one.byGroups && other.byGroups };
}
