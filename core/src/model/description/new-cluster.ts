/** Decides whether a cluster is still to be bought. */

import { measuredRoles, measuresRole } from '../../input/formats/plan/plan';
import type { Description } from './describe';

/** Returns true if the plan says that the cluster does not exist yet. Dumps and measured nodes show that it does. */
export function isNewCluster({ demand, dumps }: Description): boolean {
  const { cluster, plan } = demand.subject;
  return (
    plan?.isUndeployed === true &&
    dumps.length === 0 &&
    cluster.base === undefined &&
    !measuredRoles.some((role) => measuresRole(plan, role))
  );
}
