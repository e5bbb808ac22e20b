/** Describes a cluster without its nodes on order: those whose machines have a stand-in, and so do not run yet. */

import { remembered } from '../../base/collections/remembered';
import { asDeployed } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import { isOnOrder } from '../../input/cluster/stand-ins';
import { type Description, describeCluster } from './describe';

/** Returns the cluster as it runs until those nodes arrive. The others carry all the data and the load. */
export const withoutOrdered = remembered((described: Description): Description => {
  const { cluster, plan } = described.source;
  return cluster.instances.some(isOnOrder) ? describeCluster(running(asDeployed(cluster)), plan) : described;
});

function running(cluster: Cluster): Cluster {
  const { instances, proposed, running: dumps } = cluster;
  return {
    ...cluster,
    instances: instances.filter((node) => !isOnOrder(node)),
    ...(proposed && { proposed: { ...proposed, written: running(proposed.written) } }),
    ...(dumps && { running: { ...dumps, written: running(dumps.written) } }),
  };
}
