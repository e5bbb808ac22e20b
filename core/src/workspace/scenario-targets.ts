/** The clusters that the operations of scenarios name. */

import type { Cluster } from '../input/cluster/cluster';
import { isDescribedIn } from '../input/cluster/described-in';
import type { Scenario } from '../input/formats/scenario/scenario';
import { resolvePath } from './paths';

/** A cluster, and one that an operation of a scenario on it names. */
export interface ScenarioTarget {
  readonly base: Cluster;
  readonly target: Cluster;
}

/** What `scaleOut` and `apply` of these scenarios name, as far as the files are among the clusters. */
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
