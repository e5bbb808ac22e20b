/** Decides whether a cluster is only there to try TiDB out. Such a cluster gets no advice on redundancy. */

import { databaseRoles } from '../../../base/facts/hardware';
import { spansKubernetesClusters } from '../../cluster/across-kubernetes';
import { type Cluster, isTiKV } from '../../cluster/cluster';
import type { Plan } from './plan';

const maxTrialStores = 2;

/** Returns true for a cluster on one machine or with at most two Pods each of TiKV and PD, unless its plan asks for more. */
export function isTrialCluster(cluster: Cluster, plan: Plan | undefined): boolean {
  const { fragment, running, survive, kubernetes, instances } = cluster;
  const hasObjective = survive ? survive.unit !== 'nothing' : Object.keys(plan?.objectives ?? {}).length > 0;
  if (fragment || running || hasObjective || plan?.environment?.value === 'production') return false;
  const stores = instances.filter(isTiKV);
  if (kubernetes !== undefined)
    return (
      stores.length > 0 &&
      stores.length <= maxTrialStores &&
      instances.filter(({ role }) => role === 'pd').length < 3 &&
      !spansKubernetesClusters(cluster)
    );
  return isOnOneMachine(cluster);
}

/** Returns true if PD, TiDB and all stores run on the same machine. Pods never do. */
export function isOnOneMachine({ instances }: Cluster): boolean {
  const machine = instances.find(isTiKV)?.host?.value;
  return (
    !!machine &&
    instances.every(({ role, host }) => host?.value === machine || !databaseRoles.some((one) => one === role))
  );
}

/** Returns true if the node counts need no spare for a failure. */
export function needsNoSpare({
  cluster,
  plan,
}: {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
}): boolean {
  return (
    plan?.objectives.survive?.unit === 'nothing' ||
    (isTrialCluster(cluster, plan) && !outgrowsTrial(cluster, plan))
  );
}

/** Returns true if the stated data needs more stores for its replicas. With those, the cluster is no trial. */
function outgrowsTrial({ instances, replication }: Cluster, plan: Plan | undefined): boolean {
  const stores = Math.max(maxTrialStores, instances.filter(isTiKV).length);
  return plan?.workload.data !== undefined && replication.maxReplicas.value > stores;
}
