/** Whether a manifest keeps the Pods of each component on different Nodes. */

import type { Role } from '../../base/facts/roles';
import type { Description } from './describe';

/**
 * Returns whether a required anti-affinity gives each Pod a Node of its own among the Pods of its component. The loss of a
 * Node then takes at most one Pod of each. Without `role`, that must hold for every component that a loss can break.
 */
export function arePodsApart({ demand }: Description, role?: Role): boolean {
  const sets = demand.subject.cluster.kubernetes?.podSets ?? [];
  const roles: readonly Role[] = role === undefined ? ['tikv', 'pd', 'tidb', 'tiflash', 'tiproxy'] : [role];
  return roles.every((wanted) => {
    // Anti-affinity keeps only the Pods of one set apart.
    const [set, other] = sets.filter((one) => one.role === wanted && one.instances.length > 0);
    return (
      other === undefined && (set === undefined || set.instances.length === 1 || set.scheduling.mustBeApart)
    );
  });
}
