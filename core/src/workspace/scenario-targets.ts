/** Finds the target clusters of a scenario, such as the topology file given to an `apply` operation. */

import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';

/** The cluster that a scenario starts from, and the target cluster of one of its operations. */
export interface ScenarioTarget {
  readonly base: Cluster;
  readonly target: Cluster;
}

/**
 * Returns the target clusters of the operations in these scenarios. An operation is an event of the kind `do`, such as
 * `scaleOut` or `apply`. Searches only `clusters`.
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
