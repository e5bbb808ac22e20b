/** Accounts for the saved output of pd-ctl, and for pasted output such as that of `tiup cluster display`. */

import { groupBy } from '../../base/collections/maps';
import { syntaxRefusal } from '../../base/findings/broken-text';
import { message, tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { gapOf } from '../../input/formats/pd/dump';
import { kindByName } from '../../input/formats/pd/kind';
import { dumpCode, messages as dumpMessages } from '../../input/formats/pd/messages';
import { replacedDumps } from '../../input/formats/pd/state';
import { mismatchMessage, onlyFilteredList } from '../../input/formats/pd/state-gap';
import { isDumpName } from '../neighbours';
import { folderOf, sameFolder } from '../paths';
import type { AnalysedFile } from '../workspace';
import { type FileEntry, notUnderstood } from './entry';

export const messages = {
  unknownStates: tr('Cannot tell which nodes are up'),
  unmatched: tr('The list of stores matches no node'),
  someStores: tr('Only some stores are listed'),
  filtered: tr(
    '{path} does not list all stores, so the others are only assumed to be up. `pd-ctl store` lists them.',
  ),
  unusable: tr('{path} cannot be used. {reason}'),
  incomplete: tr('{path} leaves a part of the cluster’s state unknown. {reason}'),
  unusedLoad: tr(
    'The load in {path} is not used.<cli> Give the outputs of SHOW GLOBAL STATUS to `regionwise import`, and copy the workload that it writes into the plan file.</cli>',
  ),
  streamed: tr('Run the same question on the command line, which reads a list of Regions of any size.'),
  outranked: tr('{path} is not used, because {other} counts instead.'),
};

/** Returns the lists of stores that can be read, but do not describe all stores of this cluster. */
export function unfittingLists(cluster: Cluster, files: readonly AnalysedFile[]): FileEntry[] {
  const { unmatchedOutput } = cluster;
  const filteredPath = onlyFilteredList(cluster);
  if (unmatchedOutput === undefined && filteredPath === undefined) return [];
  return files.flatMap(({ path, companion }): FileEntry[] => {
    if (path === filteredPath) {
      const finding = { code: dumpCode.count, severity: 'warning' } as const;
      const doubt = { headlines: [message(messages.someStores)], finding } as const;
      return [{ path, use: 'used', reason: message(messages.filtered, { path }), doubt }];
    }
    if (path !== unmatchedOutput?.path) return [];
    const reason = message(messages.unusable, { path, reason: mismatchMessage(cluster, unmatchedOutput) });
    // Output that was only found beside the file may be that of another topology in the same folder.
    if (companion && unmatchedOutput.areAllUp) return [{ path, use: 'other', reason, isQuiet: true }];
    const doubt = {
      headlines: [message(messages.unmatched)],
      finding: { code: dumpCode.noCluster, severity: 'warning' },
      ...(!companion && { refuses: 'all' as const }),
    } as const;
    return [{ path, use: 'left-out', reason, doubt }];
  });
}

/** Returns the dumps that a more complete one of the same kind replaces. */
export function outrankedDumps(files: readonly AnalysedFile[]): FileEntry[] {
  const folders = groupBy(
    files.flatMap(({ dump }) => dump ?? []),
    ({ path }) => folderOf(path),
  );
  return [...folders.values()].flatMap(replacedDumps).map(({ dump: { path }, by }) => ({
    path,
    use: 'outranked',
    reason: message(messages.outranked, { path, other: by.path }),
    isQuiet: true,
  }));
}

/** Returns the entry of saved or pasted output that cannot be read in full, or none. */
export function unreadOutput(file: AnalysedFile, files: readonly AnalysedFile[]): FileEntry[] {
  const { path, dump, unreadable, companion, pasted } = file;
  // A dump of placement rules is parsed as an ordinary file if it was found in a folder or is open in the editor. It
  // then has no `dump` field, so recognise it by its name and check it for syntax errors.
  const loadProblem = unreadable ?? (isDumpName(path) ? syntaxRefusal([file]) : undefined);
  // An editor cannot hold a huge list of Regions. The other files still give an answer, but not a ✓.
  if (unreadable && kindByName(path) === 'regions')
    return [{ ...notUnderstood(path, unreadable, { advice: message(messages.streamed) }), isQuiet: true }];
  if (loadProblem !== undefined)
    return [
      notUnderstood(path, loadProblem, {
        refuses: 'all',
        finding: { code: dumpCode.broken, severity: 'error' },
      }),
    ];
  if (pasted?.gap) return [notUnderstood(path, message(messages.incomplete, { path, reason: pasted.gap }))];
  if (pasted?.hasUnusedLoad)
    return [{ path, use: 'left-out', reason: message(messages.unusedLoad, { path }) }];
  if (dump === undefined) return [];
  const hasDumpOf = (kind: string) =>
    files.some((other) => other.dump?.contents?.kind === kind && sameFolder(other.path, path));
  const fault = dump.contents
    ? gapOf(dump, hasDumpOf)
    : (dump.findings.find(({ severity }) => severity === 'error') ?? dump.findings[0]);
  if (fault === undefined) return dump.contents ? [] : [{ path, use: 'other' }];
  // Ignore a file that probably belongs to another program: the user did not request it, its JSON is not from pd-ctl,
  // and its folder has no real dump.
  const hasDumps = files.some((other) => other.dump?.contents && sameFolder(other.path, path));
  if (companion && dump.isForeign && !hasDumps) return [{ path, use: 'other' }];
  const { code, severity } = fault;
  const reason = message(dump.contents ? messages.incomplete : messages.unusable, {
    path,
    reason: fault.message,
  });
  return [
    notUnderstood(path, reason, {
      finding: { code, severity },
      ...(severity === 'error' && { refuses: 'all' }),
      ...(fault.message.template === dumpMessages.unknownState && {
        headlines: [message(messages.unknownStates)],
      }),
    }),
  ];
}
