/** Computes the resources that other clusters ("tenants") use on shared machines. */

import { groupBy } from '../base/collections/maps';
import { sum } from '../base/collections/sum';
import type { Cluster, Tenants } from '../input/cluster/cluster';
import { exceededLimits } from '../input/formats/count-limits';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import { componentOf } from '../model/sizing/components';
import { idleNeeds } from '../model/sizing/memory/process-needs';
import { coexisting } from './coexisting';
import { type PlannedClusters, withPlanApplied } from './plans';

/** Sets `tenants` on each cluster that has a plan: the cores and the memory that other clusters use on its machines. */
export function withTenants(planned: PlannedClusters): PlannedClusters {
  if (planned.plans.size === 0) return planned;
  const coexistingClusters = coexisting(planned.clusters);
  const plans = new Map(planned.plans);
  const clusters = planned.clusters.map((cluster) => {
    const [others, plan] = [coexistingClusters.get(cluster), planned.plans.get(cluster)];
    if (others === undefined || plan === undefined) return cluster;
    // A tenant without a plan takes its hardware from this cluster's plan, because the machines are the same.
    const usages = others.flatMap((other) =>
      usagesOf(planned.plans.has(other) ? other : withPlanApplied(other, plan), planned.plans.get(other)),
    );
    const byHost = groupBy(usages, ({ host }) => host);
    const tenants = new Map([...byHost].map(([host, hostUsages]) => [host, totalOf(hostUsages)]));
    const clusterWithTenants = { ...cluster, tenants };
    plans.delete(cluster);
    plans.set(clusterWithTenants, plan);
    return clusterWithTenants;
  });
  return { ...planned, clusters, plans };
}

function totalOf(usages: readonly Tenants[]): Tenants {
  const total = (field: keyof Tenants) => sum(usages.map((one) => one[field]));
  return {
    busyCores: total('busyCores'),
    memoryBytes: total('memoryBytes'),
    memoryLimitBytes: total('memoryLimitBytes'),
    stores: total('stores'),
    cacheBytes: total('cacheBytes'),
  };
}

/**
 * Returns the resources that each process of a cluster uses today. A component's busy cores are divided equally among
 * its processes. A cluster that is too large to model counts as using nothing.
 */
function usagesOf(cluster: Cluster, plan: Plan | undefined): (Tenants & { readonly host: string })[] {
  if (exceededLimits(cluster).length > 0) return [];
  const { demand } = describeCluster(cluster, plan);
  const idleMemory = idleNeeds(cluster, plan);
  return [...groupBy(cluster.instances, componentOf)].flatMap(([component, nodes]) => {
    const cpu = demand.works.find((work) => work.component === component && work.resource === 'cpu');
    const busyCores = (cpu?.amount({ month: 0, end: 'mid' }, demand.subject.stores) ?? 0) / nodes.length;
    return nodes.map((node) => ({
      host: node.host?.value ?? '',
      busyCores,
      memoryBytes: idleMemory.get(node)?.bytes ?? 0,
      memoryLimitBytes: idleMemory.get(node)?.limitBytes ?? 0,
      stores: Number(component === 'tikv'),
      cacheBytes: idleMemory.get(node)?.cacheBytes ?? 0,
    }));
  });
}
