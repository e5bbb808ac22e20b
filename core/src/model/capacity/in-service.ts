import { remembered } from '../../base/collections/remembered';
import { outOfService } from '../description/absent-nodes';
import type { Description } from '../description/describe';
import { placedFleetOf } from './assumed-domains';
import { type Fleet, groupsWith } from './fleet';

/** Returns the fleet without the nodes that a file shows as down or leaving. */
export const fleetInService = remembered((described: Description): Fleet => {
  const fleet = placedFleetOf(described);
  const out = outOfService(described);
  if (out.length === 0) return fleet;
  const serving = described.nodes.filter((node) => !out.includes(node));
  return { rules: fleet.rules, tolerance: fleet.tolerance, groups: groupsWith(fleet.groups, serving) };
});
