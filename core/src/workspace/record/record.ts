/**
 * Lists the plans and dumps that exist but cannot be read. Such a file causes a finding. It also makes the commands
 * refuse to answer, or at least keeps their verdict from being ✓.
 */

import { remembered } from '../base/collections/remembered';
import { syntaxRefusal } from '../base/findings/broken-text';
import type { Finding } from '../base/findings/finding';
import { type Message, message, tr } from '../base/messages/message';
import { asDeployed } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { baseOf, filesOf, isIn } from '../input/cluster/described-in';
import { gapOf } from '../input/formats/pd/dump';
import { dumpCode, messages as dumpMessages } from '../input/formats/pd/messages';
import { mismatchMessage, onlyFilteredList } from '../input/formats/pd/state-gap';
import { isDumpName, isPlanName } from './neighbours';
import { folderOf, nameOf, sameFolder } from './paths';
import { planPath } from './plans';
import { clustersBeside } from './state';
import { dumpsReach } from './tree/scopes';
import type { AnalysedFile, Workspace } from './workspace';

export interface UnreadFile {
  readonly file: AnalysedFile;
  /** A sentence with the path of the file and the cause. */
  readonly reason: Message;
  /** The headline for a file that was read, but leaves something unknown. */
  readonly headline?: Message;
  /** True if the commands refuse to answer. Otherwise they answer without the unread part, but never with ✓. */
  readonly blocksAnswers: boolean;
  readonly code: Finding['code'];
  readonly severity: Finding['severity'];
}

const messages = {
  headline: tr('{name} cannot be read'),
  unknownStates: tr('Cannot tell which nodes are up'),
  unmatched: tr('The list of stores matches no node'),
  someStores: tr('Only some stores are listed'),
  filtered: tr(
    '{path} does not list all stores, so the others are only assumed to be up. `pd-ctl store` lists them.',
  ),
  unusable: tr('{path} cannot be used. {reason}'),
  incomplete: tr('{path} leaves a part of the cluster’s state unknown. {reason}'),
  noPlan: tr('{path} is not used: it cannot be read as a plan file. `regionwise check` shows why.'),
  misnamed: tr(
    'This file is named like the plan file of {topology}, but has none of the keys of a plan file, so it is not used. A plan file begins with `workload:`, `hardware:` or `objectives:`.',
  ),
};

/** Returns the unread plans and dumps of a cluster. Those that make the commands refuse to answer come first. */
export function unreadFiles(cluster: Cluster, workspace: Workspace): readonly UnreadFile[] {
  const deployed = asDeployed(baseOf(cluster, workspace.clusters) ?? cluster);
  return [...unusableFiles(cluster, workspace), ...unfittingLists(deployed, workspace)].sort(
    (one, other) => Number(other.blocksAnswers) - Number(one.blocksAnswers),
  );
}

/** Returns the lists of stores that can be read, but do not describe all stores of this cluster. */
function unfittingLists(cluster: Cluster, { files }: Workspace): UnreadFile[] {
  const { unmatchedOutput } = cluster;
  const filteredPath = onlyFilteredList(cluster);
  if (unmatchedOutput === undefined && filteredPath === undefined) return [];
  return files.flatMap((file): UnreadFile[] => {
    const { path, companion } = file;
    const common = { file, severity: 'warning' } as const;
    if (path === filteredPath) {
      const [headline, reason] = [message(messages.someStores), message(messages.filtered, { path })];
      return [{ ...common, code: dumpCode.count, headline, reason, blocksAnswers: false }];
    }
    // Output that was only found beside the file may be that of another topology in the same folder.
    if (path !== unmatchedOutput?.path || (companion && unmatchedOutput.areAllUp)) return [];
    const reason = message(messages.unusable, { path, reason: mismatchMessage(cluster, unmatchedOutput) });
    const headline = message(messages.unmatched);
    return [{ ...common, code: dumpCode.noCluster, headline, reason, blocksAnswers: !companion }];
  });
}

function unusableFiles(cluster: Cluster, { files, clusters }: Workspace): readonly UnreadFile[] {
  return unreadAmong(files).filter(({ file: { path, kubectl } }) => {
    if (kubectl && cluster.kubernetes === undefined) return false;
    if (isPlanName(path))
      return plannedFiles(cluster).some(
        (clusterPath) => planPath(clusterPath).toLowerCase() === path.toLowerCase(),
      );
    // A dump belongs to the clusters next to its folder or, if there are none, to every cluster that it reaches.
    const adjacentClusters = clustersBeside(folderOf(path), clusters);
    return (
      (adjacentClusters.length === 0 && dumpsReach(folderOf(path), cluster, files)) ||
      adjacentClusters.some(({ path }) => path === cluster.path || path === cluster.base)
    );
  });
}

/** Returns an unread file that makes the commands refuse, because its content could reverse their answer. */
export function blockingUnreadFile(cluster: Cluster, workspace: Workspace): UnreadFile | undefined {
  return unreadFiles(cluster, workspace).find(({ blocksAnswers }) => blocksAnswers);
}

/** Names the file in a few words, for a headline or a lens. */
export function unreadHeadline({ file, headline }: UnreadFile): Message {
  return headline ?? message(messages.headline, { name: nameOf(file.path) });
}

/** Returns the findings for unread files. */
export function unreadFindings(workspace: Workspace): Finding[] {
  return workspace.clusters.flatMap((cluster) =>
    unreadFiles(cluster, workspace).flatMap(({ file, code, severity, reason }) => {
      const { path, parsed, read, companion, unreadable } = file;
      const finding = { code, severity, related: [], fixes: [] };
      // A file cannot show a finding if the user did not request it (`companion`), or if it was not loaded or not
      // recognised. Report it at the first section of its topology instead.
      if (companion || unreadable !== undefined || (read.kind === 'none' && !isPlanName(path))) {
        const at = cluster.sections.find(({ key }) => isIn(key, cluster.path))?.key ?? cluster.place;
        return { ...finding, message: reason, at };
      }
      // Errors in dumps and in YAML syntax are already reported. The remaining case is a file with a plan's name but
      // other content. Report it on its first line.
      const { text, problems } = parsed;
      if (!isPlanName(path) || (read.kind !== 'none' && problems.length > 0)) return [];
      const at = { block: { path, text, start: 0 }, from: 0, to: Math.max(1, text.search(/[\r\n]|$/)) };
      return { ...finding, message: message(messages.misnamed, { topology: nameOf(cluster.path) }), at };
    }),
  );
}

/** Returns the files whose plans apply to a cluster. A proposal also uses the plan of its base. */
function plannedFiles(cluster: Cluster): string[] {
  return [...filesOf(cluster), cluster.base ?? cluster.path];
}

const unreadAmong = remembered((files: readonly AnalysedFile[]): readonly UnreadFile[] =>
  files.flatMap((file) => (isPlanName(file.path) ? unreadPlan(file) : unreadDump(file, files))),
);

/** Returns the plan as unread if it cannot be used. A plan that is empty, or has only comments, is valid. */
function unreadPlan(file: AnalysedFile): UnreadFile[] {
  const { path, parsed, read, unreadable } = file;
  const common = { file, code: 'plan/not-a-plan' };
  if (unreadable !== undefined)
    return [{ ...common, reason: unreadable, blocksAnswers: true, severity: 'error' }];
  const hasContent = /^[ \t]*[^#\s]/m.test(parsed.text);
  if (read.plan === undefined && hasContent)
    return [
      { ...common, reason: message(messages.noPlan, { path }), blocksAnswers: false, severity: 'warning' },
    ];
  const reason = syntaxRefusal([file]);
  return reason === undefined ? [] : [{ ...common, reason, blocksAnswers: false, severity: 'error' }];
}

function unreadDump(file: AnalysedFile, files: readonly AnalysedFile[]): UnreadFile[] {
  const { path, dump, unreadable, companion } = file;
  // A dump of placement rules is parsed as an ordinary file if it was found in a folder or is open in the editor. It
  // then has no `dump` field, so recognise it by its name and check it for syntax errors.
  const loadProblem = unreadable ?? (isDumpName(path) ? syntaxRefusal([file]) : undefined);
  if (loadProblem !== undefined)
    return [{ file, reason: loadProblem, blocksAnswers: true, code: dumpCode.broken, severity: 'error' }];
  const { problem, isBroken } = file.kubectl ?? {};
  if (problem !== undefined)
    return isBroken
      ? [{ file, reason: problem, blocksAnswers: true, code: dumpCode.broken, severity: 'error' }]
      : [{ file, reason: problem, blocksAnswers: false, code: dumpCode.empty, severity: 'warning' }];
  if (dump === undefined) return [];
  const hasDumpOf = (kind: string) =>
    files.some((other) => other.dump?.contents?.kind === kind && sameFolder(other.path, path));
  const fault = dump.contents
    ? gapOf(dump, hasDumpOf)
    : (dump.findings.find(({ severity }) => severity === 'error') ?? dump.findings[0]);
  if (fault === undefined) return [];
  // Ignore a file that probably belongs to another program: the user did not request it, its JSON is not from pd-ctl,
  // and its folder has no real dump.
  const hasDumps = files.some((other) => other.dump?.contents && sameFolder(other.path, path));
  if (companion && dump.isForeign && !hasDumps) return [];
  const { code, severity } = fault;
  const reason = message(dump.contents ? messages.incomplete : messages.unusable, {
    path,
    reason: fault.message,
  });
  const unread = { file, reason, blocksAnswers: severity === 'error', code, severity };
  const lacksStates = fault.message.template === dumpMessages.unknownState;
  return [lacksStates ? { ...unread, headline: message(messages.unknownStates) } : unread];
}
