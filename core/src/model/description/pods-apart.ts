/** Checks whether a manifest keeps the Pods of each component on different Kubernetes Nodes. */

import type { Role } from '../../base/facts/roles';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Scheduling } from '../../input/cluster/pod-set';
import type { Description } from './describe';

/** The components whose loss can break the service. */
const roles: readonly Role[] = ['tikv', 'pd', 'tidb', 'tiflash', 'tiproxy'];

/**
 * Returns true if no Kubernetes Node runs two Pods of the same component. A required anti-affinity (`mustBeApart`)
 * ensures this. A topology spread constraint with `maxSkew: 1` also does, provided that there are as many Nodes as
 * Pods. The answers list this number of Nodes as an assumption.
 */
export function arePodsApart(cluster: Description): boolean {
  return roles.every((role) =>
    isRoleKeptApart(
      cluster,
      role,
      ({ mustBeApart, spread }) =>
        mustBeApart ||
        spread.some(({ topologyKey, maxSkew }) => isMachineLevel(topologyKey) && maxSkew === 1),
    ),
  );
}

/** Returns true if a required anti-affinity gives each Pod of the role its own Node, however few Nodes there are. */
export function mustPodsBeApart(cluster: Description, role: Role): boolean {
  return isRoleKeptApart(cluster, role, ({ mustBeApart }) => mustBeApart);
}

/** Returns true if the role has at most one Pod, or if all its Pods are in one set whose scheduling passes `isApart`. */
function isRoleKeptApart(
  { demand }: Description,
  role: Role,
  isApart: (scheduling: Scheduling) => boolean,
): boolean {
  const sets = demand.subject.cluster.kubernetes?.podSets ?? [];
  // The scheduling rules of a Pod set keep only its own Pods apart, so a second set may share their Nodes.
  const [set, secondSet] = sets.filter((podSet) => podSet.role === role && podSet.instances.length > 0);
  return (
    secondSet === undefined && (set === undefined || set.instances.length === 1 || isApart(set.scheduling))
  );
}
