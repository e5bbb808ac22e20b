/** Places whose loss takes PD's majority. */
import { groupBy } from '../base/collections/maps';
import type { Instance } from '../input/cluster/cluster';

/** So many members are needed for PD to serve. */
export function quorumOf(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** The group without whose members no quorum is left, whatever is true of members in no group. */
export function majorityGroup(
  members: readonly Instance[],
  groupOf: (member: Instance) => string | undefined,
): readonly [Instance, Instance, ...Instance[]] | undefined {
  for (const [group, [first, second, ...rest]] of groupBy(members, groupOf)) {
    if (group === undefined || second === undefined) continue;
    const left = members.length - rest.length - 2;
    if (left < quorumOf(members.length)) return [first, second, ...rest];
  }
  return undefined;
}
