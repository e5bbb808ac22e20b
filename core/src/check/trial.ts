/**
 * Runs trials. A trial applies the edits of a fix to copies of a cluster's files, so that a rule can see what the fix
 * does.
 */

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
 * Returns a function that runs a trial and describes the resulting cluster. That function returns undefined if the
 * edits fail or add an error. `workspace` must have been opened with the same `files` and `versionOptions`.
 */
export function trialOf(
  cluster: Cluster,
  workspace: Workspace,
  files: readonly InputFile[],
  versionOptions: VersionOptions,
): Trial {
  return (edits) => {
    const relevantPaths = relevantPathsOf(cluster, workspace);
    const checked = checkEdits(
      edits,
      workspace.files.map(({ parsed }) => parsed),
    );
    if (!checked.ok) return undefined;
    const editedWorkspace = openWorkspace(
      changedFiles(trialFiles(cluster, workspace, files), checked.result),
      versionOptions,
    );
    const editedCluster = editedWorkspace.clusters.find(
      ({ path, name }) => path === cluster.path && name === cluster.name,
    );
    if (editedCluster === undefined) return undefined;
    const errorsBefore = new Set(errorsOf(cluster, workspace, relevantPaths));
    const addsNoError = errorsOf(editedCluster, editedWorkspace, relevantPaths).every((code) =>
      errorsBefore.has(code),
    );
    return addsNoError ? describeCluster(editedCluster, editedWorkspace.plans.get(editedCluster)) : undefined;
  };
}

/** Returns the files that a trial must read again. They include the cluster's plan, even if the plan is still empty. */
export function trialFiles(
  cluster: Cluster,
  workspace: Workspace,
  files: readonly InputFile[],
): readonly InputFile[] {
  // A cluster has `tenants` if other clusters share its machines. Those clusters, and the topology that a scale-out
  // file extends, are described in other files, so all files are needed.
  if (cluster.tenants !== undefined || cluster.kind === 'tiup-scale-out') return files;
  const relevantPaths = relevantPathsOf(cluster, workspace);
  return files.filter(({ path }) => relevantPaths.has(path));
}

/** Returns the paths of the cluster's files, of its plan, and of all settings files. */
function relevantPathsOf(cluster: Cluster, workspace: Workspace): ReadonlySet<string> {
  return new Set([...filesAbout(cluster, workspace), planPath(cluster.path), ...workspace.settings.keys()]);
}

/** Returns the codes of the errors in a cluster and in the files at `paths`. */
function errorsOf(
  cluster: Cluster,
  { files, clusters, plans }: Workspace,
  paths: ReadonlySet<string>,
): string[] {
  const relevantFiles = files.filter(({ path }) => paths.has(path));
  const findings = [
    ...relevantFiles.flatMap(({ read }) => read.findings),
    ...runRulesOn(cluster, { clusters, plan: plans.get(cluster) }),
  ];
  return [
    ...relevantFiles.flatMap(({ parsed }) => parsed.problems.map(({ code }) => code)),
    ...findings.flatMap(({ code, severity }) => (severity === 'error' ? [code] : [])),
  ];
}
