/**
 * Lists the plans and dumps that exist but cannot be read. The list decides whether a command refuses to answer,
 * whether a verdict's condition on the files holds, and which findings the topology gets.
 *
 * A file's `companion` flag means that the user did not request the file. Its `unreadable` field is the reason why
 * its text could not be loaded.
 */

import { remembered } from '../base/collections/remembered';
import { syntaxRefusal } from '../base/findings/broken-text';
import type { Finding } from '../base/findings/finding';
import { type Message, message, tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf, isIn } from '../input/cluster/described-in';
import { dumpCode } from '../input/formats/pd/messages';
import { isDumpName, isPlanName } from './neighbours';
import { folderOf, sameFolder } from './paths';
import { planPath } from './plans';
import { clustersBeside } from './state';
import type { AnalysedFile, Workspace } from './workspace';

export interface UnreadFile {
  readonly file: AnalysedFile;
  /** A sentence with the path of the file and the cause. */
  readonly reason: Message;
  /** True if the commands refuse to answer. Otherwise they answer without the unread part, and give no tick. */
  readonly refuses: boolean;
  readonly code: Finding['code'];
  readonly severity: Finding['severity'];
}

const messages = {
  headline: tr('{name} cannot be read'),
  unusable: tr('{path} cannot be used. {reason}'),
  noPlan: tr('{path} is not used: it cannot be read as a plan. `regionwise check` shows why.'),
  misnamed: tr(
    'This file is named like the plan of {topology}, but has none of the keys of a plan, so it is not used. A plan begins with `workload:`, `hardware:` or `objectives:`.',
  ),
};

/** Returns the unread plans and dumps of a cluster. Those that make the commands refuse to answer come first. */
export function unreadFiles(cluster: Cluster, { files, clusters }: Workspace): readonly UnreadFile[] {
  return unreadAmong(files).filter(({ file: { path } }) => {
    if (isPlanName(path))
      return plannedFiles(cluster).some(
        (clusterPath) => planPath(clusterPath).toLowerCase() === path.toLowerCase(),
      );
    // A dump belongs to the clusters next to its folder or, if there are none, to every cluster.
    const adjacentClusters = clustersBeside(folderOf(path), clusters);
    return adjacentClusters.length === 0 || adjacentClusters.some((one) => one.path === cluster.path);
  });
}

/** Returns an unread file that blocks every answer on a cluster, because an answer without it could be the opposite. */
export function refusingFile(cluster: Cluster, workspace: Workspace): UnreadFile | undefined {
  return unreadFiles(cluster, workspace).find(({ refuses }) => refuses);
}

/** Names the file in a few words, for a headline or a lens. */
export function unreadHeadline({ file }: UnreadFile): Message {
  return message(messages.headline, { name: nameOf(file.path) });
}

/**
 * Returns the findings for unread files. A file that was not requested, not loaded or not recognised cannot show a
 * finding itself, so it is reported at the first section of its topology.
 */
export function unreadFindings(workspace: Workspace): Finding[] {
  return workspace.clusters.flatMap((cluster) =>
    unreadFiles(cluster, workspace).flatMap(({ file, code, severity, reason }) => {
      const { path, parsed, read, companion, unreadable } = file;
      const finding = { code, severity, related: [], fixes: [] };
      if (companion || unreadable !== undefined || (read.kind === 'none' && !isPlanName(path))) {
        const at = cluster.sections.find(({ key }) => isIn(key, cluster.path))?.key ?? cluster.place;
        return { ...finding, message: reason, at };
      }
      // Errors in dumps and in YAML syntax were reported when the file was read. That leaves a file that is named
      // like a plan and is not one. It is reported on its first line.
      const { text, problems } = parsed;
      if (!isPlanName(path) || (read.kind !== 'none' && problems.length > 0)) return [];
      const at = { block: { path, text, start: 0 }, from: 0, to: Math.max(1, text.search(/[\r\n]|$/)) };
      return { ...finding, message: message(messages.misnamed, { topology: nameOf(cluster.path) }), at };
    }),
  );
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the files whose plans apply to a cluster. A scale-out file also uses the plan of its base. */
function plannedFiles(cluster: Cluster): string[] {
  return [...filesOf(cluster), cluster.root?.block.path ?? cluster.path];
}

const unreadAmong = remembered((files: readonly AnalysedFile[]): readonly UnreadFile[] =>
  files
    .flatMap((file) => (isPlanName(file.path) ? unreadPlan(file) : unreadDump(file, files)))
    .sort((one, other) => Number(other.refuses) - Number(one.refuses)),
);

/** Returns the plan as unread if it cannot be used. A plan that is empty, or has only comments, is valid. */
function unreadPlan(file: AnalysedFile): UnreadFile[] {
  const { path, parsed, read, unreadable } = file;
  const common = { file, code: 'plan/not-a-plan' };
  if (unreadable !== undefined) return [{ ...common, reason: unreadable, refuses: true, severity: 'error' }];
  const hasContent = /^[ \t]*[^#\s]/m.test(parsed.text);
  if (read.plan === undefined && hasContent)
    return [{ ...common, reason: message(messages.noPlan, { path }), refuses: false, severity: 'warning' }];
  const reason = syntaxRefusal([file]);
  return reason === undefined ? [] : [{ ...common, reason, refuses: false, severity: 'error' }];
}

function unreadDump(file: AnalysedFile, files: readonly AnalysedFile[]): UnreadFile[] {
  const { path, dump, unreadable, companion } = file;
  // A dump of rules that was found in a folder, or is open in the editor, is parsed as an ordinary file and has no
  // `dump`. It is therefore recognised by its name, and checked for syntax errors.
  const loadProblem = unreadable ?? (isDumpName(path) ? syntaxRefusal([file]) : undefined);
  if (loadProblem !== undefined)
    return [{ file, reason: loadProblem, refuses: true, code: dumpCode.broken, severity: 'error' }];
  if (dump === undefined) return [];
  const fault = dump.findings.find(({ severity }) => severity === 'error') ?? dump.findings[0];
  if (dump.contents !== undefined || fault === undefined) return [];
  // A dump that was not requested is ignored if it is JSON that pd-ctl does not print (`isForeign`), and its folder
  // has no real dump. The folder may belong to another program.
  const hasDumps = files.some((other) => other.dump?.contents && sameFolder(other.path, path));
  if (companion && dump.isForeign && !hasDumps) return [];
  const { code, severity } = fault;
  const reason = message(messages.unusable, { path, reason: fault.message });
  return [{ file, reason, refuses: severity === 'error', code, severity }];
}
