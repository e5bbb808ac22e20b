import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';
import type { Workspace } from './workspace';

/** A cluster with the instances that a scenario adds to it, after its own. */
export function withJoining(cluster: Cluster, { path, events }: Scenario, { clusters }: Workspace): Cluster {
  const ids = new Set(cluster.instances.map(({ id }) => id));
  const instances = [...cluster.instances];
  for (const event of events) {
    if (event.kind !== 'do' || event.topology === undefined) continue;
    const file = resolvePath(path, event.topology.value);
    for (const instance of clusters.find((other) => isDescribedIn(other, file))?.instances ?? []) {
      if (!ids.has(instance.id)) instances.push(instance);
      ids.add(instance.id);
    }
  }
  return { ...cluster, instances };
}
