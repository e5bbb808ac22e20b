/** Puts the other files that a plan states on the disks of the TiKV on which they were measured. */

import type { Cluster } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import { runningNodes } from './measured-on';

/**
 * Returns the cluster with `observed.otherFiles` in its `otherBytes`. A dump of the stores outranks the plan, also after
 * a proposal has dropped it. Stores that were added since the measurement start with empty disks.
 */
export function withStatedOtherFiles(cluster: Cluster, plan: Plan | undefined): Cluster {
  const { otherFiles, nodes } = plan?.observed ?? {};
  if (otherFiles === undefined || cluster.otherBytes?.size || cluster.running?.state.stores) return cluster;
  const stores = runningNodes(cluster, 'tikv').slice(0, nodes?.tikv?.value);
  return { ...cluster, otherBytes: new Map(stores.map(({ id }) => [id, otherFiles.value.mid])) };
}
