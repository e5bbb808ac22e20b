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

/** Returns the clusters that `scaleOut` and `apply` name in these scenarios, if their files are among `clusters`. */
export function scenarioTargets(
  scenarios: readonly Scenario[],
  clusters: readonly Cluster[],
): ScenarioTarget[] {
  return scenarios.flatMap(({ path, topology, events }) => {
    const named = (name: string | undefined) =>
      name === undefined ? [] : clusters.filter((cluster) => isDescribedIn(cluster, resolvePath(path, name)));
    const targets = events.flatMap((event) => (event.kind === 'do' ? named(event.topology?.value) : []));
    return named(topology?.value).flatMap((base) =>
      targets.flatMap((target) => (target === base ? [] : [{ base, target }])),
    );
  });
}
