/** Checks whether a manifest keeps the Pods of each component on different Nodes. */

import type { Role } from '../../base/facts/roles';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Scheduling } from '../../input/cluster/pod-set';
import type { Description } from './describe';

/** The components that a loss can break. */
const roles: readonly Role[] = ['tikv', 'pd', 'tidb', 'tiflash', 'tiproxy'];

/**
 * Returns true if the loss of a Node takes at most one Pod of each component. A strict spread over the Nodes counts
 * too; it needs as many Nodes as Pods, which the answers list as an assumption.
 */
export function arePodsApart(cluster: Description): boolean {
  return roles.every((role) =>
    holds(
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
  return holds(cluster, role, ({ mustBeApart }) => mustBeApart);
}

function holds({ demand }: Description, role: Role, isApart: (scheduling: Scheduling) => boolean): boolean {
  const sets = demand.subject.cluster.kubernetes?.podSets ?? [];
  // The rules of a set keep only its own Pods apart.
  const [set, other] = sets.filter((one) => one.role === role && one.instances.length > 0);
  return other === undefined && (set === undefined || set.instances.length === 1 || isApart(set.scheduling));
}
