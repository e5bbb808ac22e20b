import type { Analysis } from '#core/check';
import { clustersIn, type ListedCluster, workingOutRows } from '#core/commands';
import { type Cluster, writtenPath } from '#core/input';
import { overlaysOf } from '#core/workspace';
import type { JobParams } from '../job-params';

/** Returns the rows of the clusters that begin in a file, each as the JSON text of a `ClusterOverview`. */
export function* overviewRows(
  analysis: Analysis,
  { path, language }: JobParams,
): Generator<unknown, string[]> {
  const listed = listedIn(path, { ...analysis, language });
  const rows = yield* workingOutRows(listed);
  return rows.map((row) => JSON.stringify(row));
}

/** Returns the clusters that are listed with a file. A base has none, because each of its overlays has its own. */
export function listedIn(path: string, analysis: Analysis): ListedCluster[] {
  return clustersIn(analysis).filter(({ cluster, ...listed }) =>
    cluster ? writtenPath(cluster.path) === path && !isReplaced(cluster, analysis) : listed.path === path,
  );
}

/** Returns true for a base whose overlays are listed in its place. */
export function isReplaced(cluster: Cluster, { clusters }: Analysis): boolean {
  return cluster.isBase === true && overlaysOf(cluster, clusters).length > 0;
}
