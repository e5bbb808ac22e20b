/** Locates the application for the capacity model, which sends its queries to the TiDB servers of that place. */

import { remembered } from '../../base/collections/remembered';
import { isWithinZone, rankOf } from '../../input/cluster/level-names';
import type { Network } from './network';
import { isNamed } from './sites';

/**
 * Returns the labels, down to the zone, that the application's TiDB servers share. Keys are in lower case. Returns
 * undefined unless a TiDB is known to be in `workload.zone`, because no count of nodes may rest on a guessed place.
 */
export const applicationLabelsOf = remembered(
  ({ facts, sites }: Network): ReadonlyMap<string, string> | undefined => {
    const zone = facts.plan?.workload.zone?.value;
    if (zone === undefined) return undefined;
    const located = facts.nodes.flatMap((node) => {
      const isThere =
        node.role === 'tidb' &&
        sites.of({ ...node, likelyDomains: node.domains }).every((site) => isNamed(site, zone));
      return isThere ? node.domains : [];
    });
    const shared = [...(located[0] ?? [])].filter(
      ([key, value]) =>
        rankOf(key) !== undefined &&
        !isWithinZone(key) &&
        located.every((domains) => (domains.get(key) ?? value).toLowerCase() === value.toLowerCase()),
    );
    return shared.length > 0 ? new Map(shared) : undefined;
  },
);
