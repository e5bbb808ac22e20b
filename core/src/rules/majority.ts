/** Places whose loss takes PD's majority. */

import { groupBy } from '../base/collections/maps';
import { majority } from '../base/facts/majority';
import type { Instance } from '../input/cluster/cluster';

/** The group without whose members no quorum is left, whatever is true of members in no group. */
export function majorityGroup(
  members: readonly Instance[],
  groupOf: (member: Instance) => string | undefined,
): readonly [Instance, Instance, ...Instance[]] | undefined {
  for (const [group, [first, second, ...rest]] of groupBy(members, groupOf)) {
    if (group === undefined || second === undefined) continue;
    const left = members.length - rest.length - 2;
    if (left < majority(members.length)) return [first, second, ...rest];
  }
  return undefined;
}
