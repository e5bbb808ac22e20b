/** Locates the application for the capacity model and the simulator, which send its queries to the TiDB servers of that place. */

import { remembered } from '../../base/collections/remembered';
import { isWithinZone, rankOf } from '../../input/cluster/level-names';
import type { Network } from './network';
import { isNamed, type LocatedNode } from './sites';

/**
 * Returns the labels, down to the zone, that the application's TiDB servers share. Keys are in lower case. Returns
 * undefined unless a TiDB is known to be in `workload.zone`, because no count of nodes may rest on a guessed place.
 */
export const applicationLabelsOf = remembered((network: Network): ReadonlyMap<string, string> | undefined => {
  const located = network.facts.nodes.flatMap((node) =>
    node.role === 'tidb' && isKnownInZone(network, node) ? node.domains : [],
  );
  const shared = [...(located[0] ?? [])].filter(
    ([key, value]) =>
      rankOf(key) !== undefined &&
      !isWithinZone(key) &&
      located.every((domains) => (domains.get(key) ?? value).toLowerCase() === value.toLowerCase()),
  );
  return shared.length > 0 ? new Map(shared) : undefined;
});

/** Returns the TiDB servers among these nodes that the application uses: those known to be in `workload.zone`, or else all. */
export function usedServers<Node extends LocatedNode>(network: Network, nodes: readonly Node[]): Node[] {
  const servers = nodes.filter(({ role }) => role === 'tidb');
  const inZone = servers.filter((node) => isKnownInZone(network, node));
  return inZone.length > 0 ? inZone : servers;
}

/** Returns true if a file places this node in `workload.zone`. A guess does not count. */
export function isKnownInZone({ facts, sites }: Network, node: LocatedNode): boolean {
  const zone = facts.plan?.workload.zone?.value;
  return (
    zone !== undefined &&
    sites.of({ ...node, likelyDomains: node.domains }).every((site) => isNamed(site, zone))
  );
}
