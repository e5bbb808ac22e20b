/** Tries the edits of a fix on the files of a cluster. */

import { checkEdits } from '../base/text/edit/checked-edits';
import type { Cluster } from '../input/cluster/cluster';
import { planPath } from '../input/formats/plan/edit';
import { describeCluster } from '../model/description/describe';
import type { Trial } from '../rules/context';
import { runRulesOn } from '../rules/run';
import { changedFiles, type InputFile } from '../workspace/files';
import { filesAbout } from '../workspace/files-about';
import { openWorkspace, type VersionOptions, type Workspace } from '../workspace/workspace';

/**
 * Returns a function that applies edits to copies of the files and describes the resulting cluster. That function
 * returns undefined if the edits fail or add an error. `workspace` must come from `files` and `versions`.
 */
export function trialOf(
  cluster: Cluster,
  workspace: Workspace,
  files: readonly InputFile[],
  versions: VersionOptions,
): Trial {
  return (edits) => {
    const own = ownPaths(cluster, workspace);
    const checked = checkEdits(
      edits,
      workspace.files.map(({ parsed }) => parsed),
    );
    if (!checked.ok) return undefined;
    const opened = openWorkspace(
      changedFiles(trialFiles(cluster, workspace, files), checked.result),
      versions,
    );
    const after = opened.clusters.find(({ path, name }) => path === cluster.path && name === cluster.name);
    if (after === undefined) return undefined;
    const known = new Set(errorsOf(cluster, workspace, own));
    const isSound = errorsOf(after, opened, own).every((code) => known.has(code));
    return isSound ? describeCluster(after, opened.plans.get(after)) : undefined;
  };
}

/** Returns the files that a trial must read again. They include the cluster's plan, even if it is still empty. */
export function trialFiles(
  cluster: Cluster,
  workspace: Workspace,
  files: readonly InputFile[],
): readonly InputFile[] {
  // Other clusters on the same machines, and the base of a scale-out file, are described in other files.
  if (cluster.tenants !== undefined || cluster.kind === 'tiup-scale-out') return files;
  const own = ownPaths(cluster, workspace);
  return files.filter(({ path }) => own.has(path));
}

function ownPaths(cluster: Cluster, workspace: Workspace): ReadonlySet<string> {
  return new Set([...filesAbout(cluster, workspace), planPath(cluster.path), ...workspace.settings.keys()]);
}

/** Returns the codes of the errors in a cluster and in the files at `paths`. */
function errorsOf(
  cluster: Cluster,
  { files, clusters, plans }: Workspace,
  paths: ReadonlySet<string>,
): string[] {
  const own = files.filter(({ path }) => paths.has(path));
  const findings = [
    ...own.flatMap(({ read }) => read.findings),
    ...runRulesOn(cluster, { clusters, plan: plans.get(cluster) }),
  ];
  return [
    ...own.flatMap(({ parsed }) => parsed.problems.map(({ code }) => code)),
    ...findings.flatMap(({ code, severity }) => (severity === 'error' ? [code] : [])),
  ];
}
