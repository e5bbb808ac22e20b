import { type Analysis, scenarioCluster } from '#core/check';
import { clustersDescribedIn, judgedClusters, overlaysUsing, placeIn } from '#core/editor';
import { type Cluster, clusterId, filesOf, writtenPath } from '#core/input';
import { overlaysOf, type Workspace } from '#core/workspace';

/** Returns the clusters that a document describes or, for a plan, the clusters that it belongs to. */
export function clustersOfDocument(workspace: Workspace, path: string): readonly Cluster[] {
  const described = clustersDescribedIn(path, workspace);
  return judgedClusters(workspace).filter(
    (cluster) => described.includes(cluster) || workspace.plans.get(cluster)?.path === path,
  );
}

/** Returns the deployed clusters that overlays make of a document: of one of its clusters, or else of the file as a whole. */
export function overlaysOfDocument(workspace: Workspace, path: string, index: number): readonly Cluster[] {
  if (workspace.layering === undefined) return [];
  const base = clustersDescribedIn(path, workspace)[index];
  return base ? overlaysOf(base, workspace.clusters) : overlaysUsing(path, workspace);
}

/** Returns true if results name a cluster by this path. They name that of an overlay by the overlay's file. */
export function isNamedBy(cluster: Cluster, path: string): boolean {
  return filesOf(cluster).some((own) => own === path || writtenPath(own) === path);
}

/**
 * Returns the clusters with an id, or all without one. Those of the document or its scenario come first, because an
 * overlay may have the same id as its base.
 */
export function clustersWithId(workspace: Workspace, path: string, id: string | undefined): Cluster[] {
  const all = [
    clustersOfDocument(workspace, path),
    scenarioCluster(workspace, path) ?? [],
    judgedClusters(workspace),
  ];
  return all.flat().filter((cluster) => id === undefined || clusterId(cluster) === id);
}

/** Returns true for a whole cluster with TiKV. Only such a cluster gets a verdict in a lens and in the status. */
export function hasVerdict({ fragment, sections }: Cluster): boolean {
  return !fragment && sections.some(({ role }) => role === 'tikv');
}

/** Returns the clusters that have sections in a file. A TidbMonitor may be in a separate file. */
export function clustersWithSectionsIn(analysis: Analysis, path: string): Cluster[] {
  const described = clustersDescribedIn(path, analysis);
  const hasMonitorHere = ({ kubernetes, overlay }: Cluster) =>
    overlay?.ownFiles.includes(path) !== false &&
    kubernetes?.prometheus?.some(({ section }) => placeIn(path, section.key, analysis));
  return judgedClusters(analysis).filter((cluster) => described.includes(cluster) || hasMonitorHere(cluster));
}
