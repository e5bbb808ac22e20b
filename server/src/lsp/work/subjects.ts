import type { Cluster } from '#core/input/cluster/cluster';
import { isDescribedIn } from '#core/input/cluster/described-in';
import type { Analysis } from '#core/service/analysis/analyse';

/** The clusters that a document is about: those that it describes; for a plan, those that it belongs to. */
export function subjectsOf({ clusters, plans }: Analysis, path: string): readonly Cluster[] {
  return clusters.filter((cluster) => isDescribedIn(cluster, path) || plans.get(cluster)?.path === path);
}
