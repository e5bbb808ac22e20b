/** The fleet without the nodes that a file shows as down or leaving. */

import { remembered } from '../../base/collections/remembered';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { placedFleetOf } from './assumed-domains';
import { type Fleet, groupsWith } from './fleet';

/** Those that are down, and the stores that PD is emptying. */
export const outOfService = remembered(({ nodes, stores }: Description): readonly Node[] => {
  const leaving = new Set(stores.flatMap(({ node, state }) => (state === 'Offline' ? node.id : [])));
  return nodes.filter(({ id, isDown }) => isDown || leaving.has(id));
});

export const fleetInService = remembered((cluster: Description): Fleet => {
  const fleet = placedFleetOf(cluster);
  const out = outOfService(cluster);
  if (out.length === 0) return fleet;
  const serving = cluster.nodes.filter((node) => !out.includes(node));
  return { rules: fleet.rules, tolerance: fleet.tolerance, groups: groupsWith(fleet.groups, serving) };
});
