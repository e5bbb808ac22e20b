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
  /** The version and the cluster name that the user set outside the files. They apply each time the files are read. */
  readonly versions: VersionOptions;
  readonly workspace: Workspace;
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
  /** The addresses of all machines in the workspace. A new node never uses one of them. */
  readonly usedAddresses: readonly string[];
  /** The changes so far, in the order in which they were made. */
  readonly changes: readonly FileChange[];
  /** Notes for the user on the side effects of those changes. */
  readonly notes: readonly Message[];
}

/** Returns the draft of a cluster before any edit. */
export function draftOf(workspace: Workspace, cluster: Cluster): Draft {
  const { version, tiupName } = cluster;
  return {
    // Only the files that matter to this cluster are copied. They include its plan, even if that is still empty.
    files: trialFiles(cluster, workspace, workspace.files.map(toInputFile)),
    versions: {
      clusterName: tiupName,
      // The origin `setting` means that a flag or an editor setting gave the version.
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

/**
 * Converts an analysed file back to the input that it was read from. In the result:
 * - `governed` lists the settings files that apply.
 * - `whole` is the complete text, if `text` is only its beginning.
 * - `state` is true for a dump.
 * - `companion` is true for a file that is read only because another file needs it.
 */
function toInputFile({ path, parsed: { text, whole }, dump, companion, governed }: AnalysedFile): InputFile {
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
 * Returns the draft after reading `files`, or undefined if they no longer contain its cluster. Reuses a file of
 * `parsedBefore` only if its text is unchanged. An edited file is parsed from scratch, because an incremental parse
 * would modify the old parse result, which the earlier draft still uses.
 */
export function reopened(
  draft: Draft,
  files: readonly InputFile[],
  parsedBefore: readonly AnalysedFile[],
): Draft | undefined {
  const unchanged = parsedBefore.filter(({ path, parsed }) => parsed.text === textIn(files, path));
  const workspace = openWorkspace(files, draft.versions, { ...draft.workspace, files: unchanged });
  const cluster = workspace.clusters.find(
    ({ path, name }) => path === draft.cluster.path && name === draft.cluster.name,
  );
  return cluster && { ...draft, files, workspace, cluster, plan: workspace.plans.get(cluster) };
}
