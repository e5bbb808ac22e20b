import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { baseDirective } from './files';
import { folderOf, resolvePath } from './paths';
import { clusterFor } from './placement';
import type { AnalysedFile, Workspace } from './workspace';

/** The paths of all files of a cluster: those that describe it, its plan, its rules and policies, and its dumps. */
export function filesAbout(cluster: Cluster, { files, clusters, plans }: Workspace): string[] {
  const own = [...filesOf(cluster), plans.get(cluster)?.path];
  const dumped = cluster.running?.state.place.block.path;
  // Dumps that cannot be read belong to the topology beside them too.
  const state = dumped === undefined ? resolvePath(cluster.path, 'state') : folderOf(dumped);
  const belongs = ({ path, parsed, read, dump }: AnalysedFile) => {
    if (dump !== undefined) return folderOf(path) === state;
    if (read.rules === undefined && read.sql === undefined) return own.includes(path);
    return clusterFor(clusters, path, baseDirective(parsed)?.value) === cluster;
  };
  return files.filter(belongs).map(({ path }) => path);
}
