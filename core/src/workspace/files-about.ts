import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { baseDirective } from './files';
import { folderOf, resolvePath } from './paths';
import { clusterFor } from './placement';
import type { AnalysedFile, Workspace } from './workspace';

/** Returns the paths of all files of a cluster: its topology files, plan, rules, policies and dumps. */
export function filesAbout(cluster: Cluster, { files, clusters, plans }: Workspace): string[] {
  const own = [...filesOf(cluster), plans.get(cluster)?.path];
  const dumped = cluster.running?.state.place.block.path;
  // Unreadable dumps also belong to the topology beside them.
  const state = dumped === undefined ? resolvePath(cluster.path, 'state') : folderOf(dumped);
  const belongs = ({ path, parsed, read, dump }: AnalysedFile) => {
    if (dump !== undefined) return folderOf(path) === state;
    if (read.rules === undefined && read.sql === undefined) return own.includes(path);
    return clusterFor(clusters, path, baseDirective(parsed)?.value) === cluster;
  };
  return files.filter(belongs).map(({ path }) => path);
}
