/** Computes how the voters of a Region are distributed over the domains of a level. */

import { maxCopiesInOneDomain } from '../../answers/judge/by-counts';
import { groupBy } from '../../base/collections/maps';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { peerRoleOf } from '../../engines/placement/model/rule';
import { labelValue } from '../../engines/placement/store/label';
import type { Description } from '../../model/description/describe';

export interface Voters {
  /** The number of voters of a Region. */
  readonly all: number;
  /** The most voters that PD places in one domain. */
  readonly maxInOneDomain: number;
}

/**
 * Returns, for each data class, how its voters are spread over the domains of `level`. Without a level, the domains are
 * machines. A class is omitted if one of its stores has no label for the level.
 */
export function votersBy({ classes, stores }: Description, level: string | undefined): Voters[] {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return classes.flatMap(({ rules }): Voters[] => {
    const votersByDomain = new Map<string, number>();
    let voterCount = 0;
    for (const { role, count, labelConstraints } of rules) {
      if (peerRoleOf(role) === 'learner') continue;
      const domainOfEachStore = tikv
        .filter(({ store }) => matchesConstraints(store, labelConstraints))
        .map(({ node, store }) => (level === undefined ? node.machine : labelValue(store, level)));
      const domains = new Set(domainOfEachStore);
      if (domains.size === 0 || domains.has('')) return [];
      voterCount += count;
      const storesByDomain = [...groupBy(domainOfEachStore, (domain) => domain)].map(([domain, stores]) => ({
        domain,
        stores,
      }));
      const maxPerDomain = maxCopiesInOneDomain(storesByDomain, count);
      for (const { domain, stores } of storesByDomain)
        votersByDomain.set(domain, (votersByDomain.get(domain) ?? 0) + Math.min(maxPerDomain, stores.length));
    }
    return voterCount === 0
      ? []
      : [{ all: voterCount, maxInOneDomain: Math.min(voterCount, Math.max(...votersByDomain.values())) }];
  });
}
