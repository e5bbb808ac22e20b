/** Handles the topology files that a scenario's operations name, which extend or replace its cluster. */

import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';
import { scenarioTargets } from './scenario-targets';
import type { Workspace } from './workspace';

/**
 * Returns the clusters without those that are only a later state of another. A later state is a topology that a
 * scenario's operation names, or a scale-out file that the user did not request (`companion`). A cluster that a
 * scenario starts from is always kept.
 */
export function withoutLaterStates(clusters: readonly Cluster[], { files }: Workspace): readonly Cluster[] {
  if (clusters.length < 2) return clusters;
  const scenarios = files.flatMap(({ read }) => read.scenario ?? []);
  const startPaths = scenarios.flatMap(({ path, topology }) =>
    topology ? resolvePath(path, topology.value) : [],
  );
  const targets = new Set(scenarioTargets(scenarios, clusters).map(({ target }) => target));
  const isUnrequestedScaleOut = ({ kind, path }: Cluster) =>
    kind === 'tiup-scale-out' && files.some((file) => file.companion && file.path === path);
  return clusters.filter(
    (cluster) =>
      !(targets.has(cluster) || isUnrequestedScaleOut(cluster)) ||
      startPaths.some((path) => isDescribedIn(cluster, path)),
  );
}

/**
 * Returns the cluster with the instances that a scenario adds, appended after its own. They come from the topologies
 * that its operations name, which are the events of the kind `do`.
 */
export function withScenarioInstances(
  cluster: Cluster,
  { path, events }: Scenario,
  { clusters }: Workspace,
): Cluster {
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
