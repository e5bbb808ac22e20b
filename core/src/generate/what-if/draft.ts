/** Copies of the files of one cluster, with the edits so far. */

import type { Message } from '../../base/messages/message';
import type { FileChange } from '../../base/text/edit/checked-edits';
import { trialFiles } from '../../check/trial';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { InputFile } from '../../workspace/files';
import {
  type AnalysedFile,
  openWorkspace,
  type VersionOptions,
  type Workspace,
} from '../../workspace/workspace';

export interface Draft {
  readonly files: readonly InputFile[];
  readonly versions: VersionOptions;
  readonly workspace: Workspace;
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
  /** Of all machines in the workspace. No new node gets one of them. */
  readonly usedAddresses: readonly string[];
  /** The changes so far, in the order in which they were made. */
  readonly changes: readonly FileChange[];
  readonly notes: readonly Message[];
}

/** A cluster of a workspace, before any edit. */
export function draftOf(workspace: Workspace, cluster: Cluster): Draft {
  const { version, tiupName } = cluster;
  return {
    files: trialFiles(cluster, workspace, workspace.files.map(inputOf)),
    versions: {
      clusterName: tiupName,
      ...(version.origin === 'setting' && { clusterVersion: version.value }),
    },
    workspace,
    cluster,
    plan: workspace.plans.get(cluster),
    usedAddresses: workspace.clusters.flatMap(({ instances }) =>
      instances.flatMap(({ host }) => host?.value ?? []),
    ),
    changes: [],
    notes: [],
  };
}

function inputOf({ path, parsed: { text, whole }, dump, companion, governed }: AnalysedFile): InputFile {
  return {
    path,
    text,
    governed,
    ...(whole && { whole }),
    ...(dump && { state: true }),
    ...(companion && { companion }),
  };
}

/** The text of a file. Empty for one that does not exist. */
export function textIn(files: readonly InputFile[], path: string): string {
  return files.find((file) => file.path === path)?.text ?? '';
}

/**
 * The draft with these files read, or undefined if they no longer hold its cluster. Of `known` only whole files are taken
 * over: reading an edited text on top of an old one moves the blocks of the old one.
 */
export function reopened(
  draft: Draft,
  files: readonly InputFile[],
  known: readonly AnalysedFile[],
): Draft | undefined {
  const same = known.filter(({ path, parsed }) => parsed.text === textIn(files, path));
  const workspace = openWorkspace(files, draft.versions, { ...draft.workspace, files: same });
  const cluster = workspace.clusters.find(
    ({ path, name }) => path === draft.cluster.path && name === draft.cluster.name,
  );
  return cluster && { ...draft, files, workspace, cluster, plan: workspace.plans.get(cluster) };
}
