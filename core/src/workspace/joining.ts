/**
 * An operation in a scenario may refer to a topology file that extends or replaces the cluster. This module handles
 * those files.
 */

import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';
import { scenarioTargets } from './scenario-targets';
import type { Workspace } from './workspace';

/**
 * Drops the clusters that are only a later state of another cluster: the targets of a scenario's operations, and
 * scale-out files that the user did not ask for. A scenario's starting cluster is always kept.
 */
export function withoutLaterStates(clusters: readonly Cluster[], { files }: Workspace): readonly Cluster[] {
  if (clusters.length < 2) return clusters;
  const scenarios = files.flatMap(({ read }) => read.scenario ?? []);
  const startPaths = scenarios.flatMap(({ path, topology }) =>
    topology ? resolvePath(path, topology.value) : [],
  );
  const targets = new Set(scenarioTargets(scenarios, clusters).map(({ target }) => target));
  // A file has `companion` set if it was only loaded along with a requested file.
  const isUnrequestedScaleOut = ({ kind, path }: Cluster) =>
    kind === 'tiup-scale-out' && files.some((file) => file.companion && file.path === path);
  return clusters.filter(
    (cluster) =>
      !(targets.has(cluster) || isUnrequestedScaleOut(cluster)) ||
      startPaths.some((path) => isDescribedIn(cluster, path)),
  );
}

/**
 * Appends to the cluster the instances that a scenario adds. They come from the topology files of the scenario's
 * operations (`do` events).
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
