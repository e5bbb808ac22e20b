import { overlayKeyOf } from '../base/text/rendered-path';
import type { Cluster } from '../input/cluster/cluster';
import { baseOf, filesWithNodesOf } from '../input/cluster/described-in';
import { hasPrometheusOf } from '../input/formats/operator/monitors';
import { setsConfiguredBy } from '../input/formats/operator/tidb-cluster';
import { storageClassesIn } from '../input/formats/operator/volume-kind';
import { earlierListsOf } from './growth/saved-history';
import { budgetPathsOf } from './kubectl/budgets';
import { kubectlFilesOf } from './kubectl/choose';
import { renderingAt } from './kustomize/rendered-files';
import { folderOf, resolvePath, sameFolder } from './paths';
import { clustersFor } from './placement';
import { scopesOf } from './tree/scopes';
import type { AnalysedFile, Workspace } from './workspace';

/** Returns the paths of all files of a cluster: its topology files, plan, rules, policies and dumps. */
export function filesAbout(cluster: Cluster, { files, clusters, plans }: Workspace): string[] {
  const topologyAndPlanPaths = [...filesWithNodesOf(cluster), plans.get(cluster)?.path];
  const base = baseOf(cluster, clusters);
  const dumpPath = cluster.running?.state.place.block.path;
  // If no dump could be read, the cluster's dumps are those in the folder named `state` beside its topology.
  const dumpFolder = dumpPath === undefined ? resolvePath(cluster.path, 'state') : folderOf(dumpPath);
  const kubectlFiles = kubectlFilesOf(base ?? cluster, clusters, files);
  const earlierLists = earlierListsOf(base ?? cluster, files);
  const belongs = (file: AnalysedFile) => {
    const { path, read, dump } = file;
    if (kubectlFiles.includes(file) || earlierLists.includes(file)) return true;
    if (dump !== undefined) return folderOf(path) === dumpFolder;
    if (read.rules === undefined && read.sql === undefined) return topologyAndPlanPaths.includes(path);
    // A file of rules or policies belongs to the cluster that its `base=` comment names, or else to the only cluster.
    return clustersFor(file, { clusters, files }).some((one) => one === cluster || one === base);
  };
  return files.filter(belongs).map(({ path }) => path);
}

/** Returns the user's files from which an overlay's cluster is rendered. */
export function overlaySources({ path }: Cluster, { files }: Pick<Workspace, 'files'>): readonly string[] {
  return renderingAt(path, files)?.overlay.sources ?? [];
}

/** Returns the manifests without a cluster that add to its description: its TidbMonitor, StorageClasses, budgets and ConfigMaps. */
export function supportingFiles(cluster: Cluster, workspace: Workspace): AnalysedFile[] {
  if (cluster.kubernetes === undefined) return [];
  const { files } = workspace;
  const scopeOf = scopesOf(files);
  const budgetPaths = budgetPathsOf(cluster, workspace);
  return files.filter(
    ({ path, parsed, read }) =>
      read.clusters.length === 0 &&
      (budgetPaths.includes(path) ||
        (scopeOf(path) === scopeOf(cluster.path) &&
          overlayKeyOf(path) === overlayKeyOf(cluster.path) &&
          (hasPrometheusOf(cluster, parsed) ||
            (sameFolder(path, cluster.path) &&
              (storageClassesIn(parsed).length > 0 || setsConfiguredBy(cluster, parsed).length > 0))))),
  );
}
