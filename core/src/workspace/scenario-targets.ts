/** Finds the clusters that the operations of scenarios name. */

import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';

/** The cluster that a scenario starts from, and a cluster that one of its operations names. */
export interface ScenarioTarget {
  readonly base: Cluster;
  readonly target: Cluster;
}

/**
 * Returns the clusters that the operations of these scenarios name. An operation is an event of the kind `do`, such
 * as `scaleOut` or `apply`. Only the clusters in `clusters` are found.
 */
export function scenarioTargets(
  scenarios: readonly Scenario[],
  clusters: readonly Cluster[],
): ScenarioTarget[] {
  return scenarios.flatMap(({ path, topology, events }) => {
    const clustersInFile = (name: string | undefined) =>
      name === undefined ? [] : clusters.filter((cluster) => isDescribedIn(cluster, resolvePath(path, name)));
    const targets = events.flatMap((event) =>
      event.kind === 'do' ? clustersInFile(event.topology?.value) : [],
    );
    return clustersInFile(topology?.value).flatMap((base) =>
      targets.flatMap((target) => (target === base ? [] : [{ base, target }])),
    );
  });
}
