import type { Analysis } from '#core/check';
import { type Cluster, isDescribedIn } from '#core/input';

/** The clusters that a document is about: those that it describes; for a plan, those that it belongs to. */
export function subjectsOf({ clusters, plans }: Analysis, path: string): readonly Cluster[] {
  return clusters.filter((cluster) => isDescribedIn(cluster, path) || plans.get(cluster)?.path === path);
}
