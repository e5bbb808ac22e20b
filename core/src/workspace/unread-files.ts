/**
 * Lists the plans and dumps that exist but cannot be read. The refusal of a command, the condition `files` of a
 * verdict and the finding at the topology all come from this one list.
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
  /** True if no answer is given at all. Otherwise the answer is made without the unread part, and gets no tick. */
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

/** Returns the unread plans and dumps of a cluster. Those that refuse every answer come first. */
export function unreadFiles(cluster: Cluster, { files, clusters }: Workspace): readonly UnreadFile[] {
  return unreadAmong(files).filter(({ file: { path } }) => {
    if (isPlanName(path))
      return plannedFiles(cluster).some((own) => planPath(own).toLowerCase() === path.toLowerCase());
    const beside = clustersBeside(folderOf(path), clusters);
    return beside.length === 0 || beside.some((one) => one.path === cluster.path);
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

/** Reports an unread file at the first section of its topology, unless the file itself can show a finding. */
export function unreadFindings(workspace: Workspace): Finding[] {
  return workspace.clusters.flatMap((cluster) =>
    unreadFiles(cluster, workspace).flatMap(({ file, code, severity, reason }) => {
      const { path, parsed, read, companion, unreadable } = file;
      const finding = { code, severity, related: [], fixes: [] };
      if (companion || unreadable !== undefined || (read.kind === 'none' && !isPlanName(path))) {
        const at = cluster.sections.find(({ key }) => isIn(key, cluster.path))?.key ?? cluster.place;
        return { ...finding, message: reason, at };
      }
      // The readers of dumps and of YAML have reported all other cases.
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
  const plan = { file, code: 'plan/not-a-plan' };
  if (unreadable !== undefined) return [{ ...plan, reason: unreadable, refuses: true, severity: 'error' }];
  if (read.plan === undefined && /^[ \t]*[^#\s]/m.test(parsed.text))
    return [{ ...plan, reason: message(messages.noPlan, { path }), refuses: false, severity: 'warning' }];
  const reason = syntaxRefusal([file]);
  return reason === undefined ? [] : [{ ...plan, reason, refuses: false, severity: 'error' }];
}

function unreadDump(file: AnalysedFile, files: readonly AnalysedFile[]): UnreadFile[] {
  const { path, dump, unreadable, companion } = file;
  // A dump of rules that was found in a folder, or is open in the editor, has been read as a file of rules.
  const broken = unreadable ?? (isDumpName(path) ? syntaxRefusal([file]) : undefined);
  if (broken !== undefined)
    return [{ file, reason: broken, refuses: true, code: dumpCode.broken, severity: 'error' }];
  if (dump === undefined) return [];
  const fault = dump.findings.find(({ severity }) => severity === 'error') ?? dump.findings[0];
  if (dump.contents !== undefined || fault === undefined) return [];
  // A folder `state` without any dump may belong to another program, whose JSON only shares a dump's name.
  const hasDumps = files.some((other) => other.dump?.contents && sameFolder(other.path, path));
  if (companion && dump.isForeign && !hasDumps) return [];
  const { code, severity } = fault;
  const reason = message(messages.unusable, { path, reason: fault.message });
  return [{ file, reason, refuses: severity === 'error', code, severity }];
}
