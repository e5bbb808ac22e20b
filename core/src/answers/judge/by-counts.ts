/**
 * Decides from counts alone whether the loss of one failure domain breaks a quorum. This is the judge's fastest method.
 * The rules of `check` use it on every keystroke, even if the files are too incomplete for a `Description`.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { spareMembers } from '../../base/facts/majority';
import { maxCopiesPerChild } from '../../engines/placement/copies-per-child';

/** A failure domain with its stores. */
interface Domain {
  readonly stores: readonly unknown[];
}

/** Returns true if a Raft group of `members` loses its quorum when `lost` of its members fail. */
export function losesQuorum(lost: number, members: number): boolean {
  return lost > spareMembers(members);
}

/** Returns the maximum number of a Region's copies that PD puts in one domain. A store holds at most one copy. */
export function maxCopiesInOneDomain(domains: readonly Domain[], replicas: number): number {
  // Each domain has one slot for each store, and `maxCopiesPerChild` spreads the copies evenly over the domains.
  return maxCopiesPerChild(
    domains.map(({ stores }) => ({ count: 1, slots: stores.length })),
    replicas,
  );
}

/** Returns whether every Region keeps its quorum after the loss of any one of these domains. */
export function survivesAnyOneDomain(domains: readonly Domain[], replicas: number): boolean {
  const copies = Math.min(replicas, sum(domains.map(({ stores }) => stores.length)));
  return domains.length > 0 && !losesQuorum(maxCopiesInOneDomain(domains, replicas), copies);
}

/** Returns true if no Region can have a quorum after `lost` of all `stores` fail, wherever PD has put the copies. */
export function leavesNoQuorum(lost: number, stores: number, replicas: number): boolean {
  const copies = Math.min(replicas, stores);
  const minLostCopies = copies - (stores - lost);
  return losesQuorum(minLostCopies, copies);
}

/**
 * Returns the first group of two or more Raft members whose loss breaks the quorum. A member for which `groupOf`
 * returns undefined is in no group, and never fails.
 */
export function majorityGroup<Member>(
  members: readonly Member[],
  groupOf: (member: Member) => string | undefined,
): readonly [Member, Member, ...Member[]] | undefined {
  for (const [group, [first, second, ...rest]] of groupBy(members, groupOf))
    if (
      group !== undefined &&
      second !== undefined &&
      losesQuorum([first, second, ...rest].length, members.length)
    )
      return [first, second, ...rest];
  return undefined;
}
