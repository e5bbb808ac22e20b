import type { Analysis } from '#core/check';
import { type Cluster, isDescribedIn, isIn } from '#core/input';

/** Returns the clusters that a document describes or, for a plan, the clusters that it belongs to. */
export function clustersOfDocument(
  { clusters, plans }: Pick<Analysis, 'clusters' | 'plans'>,
  path: string,
): readonly Cluster[] {
  return clusters.filter((cluster) => isDescribedIn(cluster, path) || plans.get(cluster)?.path === path);
}

/** Returns true for a whole cluster with TiKV. Only such a cluster gets a verdict in a lens and in the status. */
export function hasVerdict({ fragment, sections }: Cluster): boolean {
  return !fragment && sections.some(({ role }) => role === 'tikv');
}

/** Returns the clusters that have sections in a file. A TidbMonitor may be in a separate file. */
export function clustersWithSectionsIn({ clusters }: Analysis, path: string): Cluster[] {
  return clusters.filter(
    (cluster) =>
      isDescribedIn(cluster, path) ||
      cluster.kubernetes?.prometheus?.some(({ section }) => isIn(section.key, path)),
  );
}
