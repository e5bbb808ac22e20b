/** Defines a draft: copies of the files of one cluster, with the edits that *What if* has made so far. */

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
  /** The addresses of all machines in the workspace. A new node never uses one of them. */
  readonly usedAddresses: readonly string[];
  /** The changes so far, in the order in which they were made. */
  readonly changes: readonly FileChange[];
  readonly notes: readonly Message[];
}

/** Returns the draft of a cluster before any edit. */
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

/** Returns the text of a file, or an empty text if the file does not exist. */
export function textIn(files: readonly InputFile[], path: string): string {
  return files.find((file) => file.path === path)?.text ?? '';
}

/**
 * Returns the draft after reading `files`, or undefined if they no longer contain its cluster. Only unchanged files
 * of `known` are reused, because parsing an edited text incrementally would move the blocks of the old text.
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
