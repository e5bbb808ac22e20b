/** Computes how the voters of a Region are distributed over the domains of a level. */

import { copiesInOne } from '../../answers/judge/by-counts';
import { groupBy } from '../../base/collections/maps';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { peerRoleOf } from '../../engines/placement/model/rule';
import { labelValue } from '../../engines/placement/store/label';
import { rankOf } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';

export interface Voters {
  readonly all: number;
  /** The most voters that PD places in one domain. */
  readonly inOne: number;
}

/** Returns the location label that a word of the plan means. `zone` also matches `topology.kubernetes.io/zone` and `az`. */
export function levelNamed(levels: readonly string[], word: string): string | undefined {
  const name = word.toLowerCase();
  const exact = levels.find(
    (level) => level.toLowerCase() === name || level.toLowerCase().endsWith(`/${name}`),
  );
  return exact ?? levels.find((level) => rankOf(level) !== undefined && rankOf(level) === rankOf(word));
}

/**
 * Returns the voters of each class of data, by machine if `level` is undefined. A class is omitted if one of its
 * stores has no value for the level, because that store's location is unknown.
 */
export function votersBy({ classes, stores }: Description, level: string | undefined): Voters[] {
  const tikv = stores.filter(({ node }) => node.role === 'tikv');
  return classes.flatMap(({ rules }): Voters[] => {
    const inDomain = new Map<string, number>();
    let all = 0;
    for (const { role, count, labelConstraints } of rules) {
      if (peerRoleOf(role) === 'learner') continue;
      const places = tikv
        .filter(({ store }) => matchesConstraints(store, labelConstraints))
        .map(({ node, store }) => (level === undefined ? node.machine : labelValue(store, level)));
      const domains = new Set(places);
      if (domains.size === 0 || domains.has('')) return [];
      all += count;
      const sized = [...groupBy(places, (place) => place)].map(([domain, stores]) => ({ domain, stores }));
      const most = copiesInOne(sized, count);
      for (const { domain, stores } of sized)
        inDomain.set(domain, (inDomain.get(domain) ?? 0) + Math.min(most, stores.length));
    }
    return all === 0 ? [] : [{ all, inOne: Math.min(all, Math.max(...inDomain.values())) }];
  });
}
