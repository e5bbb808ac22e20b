/** Accounts for the files in a cluster's folder that may be its own, but are not used. Each keeps its answers from a ✓. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { isText, syntaxRefusal } from '../../base/findings/broken-text';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { savedPath } from '../../base/text/rendered-path';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf } from '../../input/cluster/described-in';
import { isPlanName } from '../neighbours';
import { commonFolder, folderOf, nameOf, sameFolder } from '../paths';
import { borrowedPlanPath, planPath } from '../plans';
import { type StrayKind, strayKindOf } from '../tree/stray-kinds';
import type { AnalysedFile, Workspace } from '../workspace';
import type { FileEntry } from './entry';
import { unknownObjects } from './unknown-objects';

const messages = {
  headline: { ...tr('Cannot tell: {name} is not used'), short: tr('A file is not used') },
  anyFile: { ...tr('Cannot tell: a file in the folder is not used'), short: tr('A file is not used') },
  clause: tr('{path} is not used'),
  plan: tr('{path} looks like a plan file, but only {wanted} is read with {topology}.'),
  renamePlan: tr('Rename {path} to {wanted}, or move it out of the folder.'),
  mergePlan: tr('Keep one of {path} and {wanted}, under the second name.'),
  misnamed: tr('{path} looks like a file of this cluster, but is not read under that name.'),
  rename: tr('Give {path} the ending {ending}, or move it out of the folder.'),
  empty: tr('{path} is empty. The command that wrote it may have failed.'),
  page: tr('{path} holds a web page, such as the error page of a failed download.'),
  broken: tr('{path} looks like a file of this cluster, but breaks off or has a syntax error.'),
  locked: tr('{why}.'),
  restore: tr('Restore {path}, or move it out of the folder.'),
  unsearched: tr(
    'The folder of {topology} has too many files or subfolders, so the search for its rules and policies ended before {path}.',
  ),
  unsearchedHeadline: {
    ...tr('Cannot tell: not all of the folder was searched'),
    short: tr('The folder is too large'),
  },
  unsearchedClause: tr('not all of the folder was searched'),
  ownFolder: tr(
    'Give the cluster a folder of its own.<cli> Or name the folder, which is then read in full.</cli>',
  ),
  emptyPlan: tr('{path} is empty, so this answer is without a workload, hardware or objectives.'),
};

/** The code of the findings on such files. */
export const strayCode = 'regionwise/unused-file';

interface Stray {
  readonly file: AnalysedFile;
  readonly kind: StrayKind;
}

const kindOf = remembered((parsed: AnalysedFile['parsed']) => strayKindOf(parsed));

/** Returns the stray files by folder. A named file that no reader took is an `unknownFile` instead. */
const straysIn = remembered((files: readonly AnalysedFile[]) => {
  const strays = files.flatMap((file): Stray[] => {
    const { path, parsed, read, unreadable, dump, kubectl, history, pasted, companion, inFolder } = file;
    if (dump || kubectl || history || pasted || file.rendering || file.foundAs === 'unsearched') return [];
    const kind = unreadable
      ? strayKindOf({ ...parsed, unreadable })
      : isBrokenManifest(file)
        ? 'damaged'
        : kindOf(parsed);
    if (kind !== 'damaged') return kind ? [{ file, kind }] : [];
    // A file with a plan file of its own is another cluster's topology.
    const isAccounted =
      (read.kind !== 'none' && !isBrokenManifest(file)) ||
      isPlanName(path) ||
      files.some((other) => other.path === planPath(path));
    return (companion || inFolder) && !isAccounted ? [{ file, kind }] : [];
  });
  return groupBy(strays, ({ file }) => folderOf(file.path));
});

function isBrokenManifest({ parsed, read }: AnalysedFile): boolean {
  const hasError = parsed.problems.some(({ code }) => !/^yaml\/(?:template|too-large)$/.test(code));
  // TiDB Operator has other kinds too, such as DMCluster and Backup.
  const isOtherKind =
    /^kind:/m.test(parsed.text) && !/^kind:\s*["']?(?:(?:Tidb)?Cluster|\w+Group)\b/m.test(parsed.text);
  const isOperators = /^apiVersion:\s*["']?(?:core\.)?pingcap\.com\//m.test(parsed.text);
  return read.clusters.length === 0 && hasError && isOperators && !isOtherKind;
}

/** Says of a topology or a manifest that its name hides it, if its folder has no other cluster. */
export function hiddenTopology(file: AnalysedFile, { clusters }: Workspace): Message | undefined {
  const { path, parsed, foundAs } = file;
  if (foundAs !== 'stray' || kindOf(parsed) !== '.yaml') return undefined;
  return clusters.some((cluster) => sameFolder(cluster.path, path))
    ? undefined
    : paragraph([message(messages.misnamed, { path }), message(messages.rename, { path, ending: '.yaml' })]);
}

/** Returns the entries of the stray files beside a cluster, and of those that a search did not reach. */
export function strayEntries(cluster: Cluster, workspace: Workspace): FileEntry[] {
  const { files, plans } = workspace;
  const topology = savedPath(cluster.base ?? cluster.path);
  const ownPlan = files.find(({ path }) => path === planPath(topology));
  const isEmptyPlan =
    ownPlan &&
    !ownPlan.unreadable &&
    (plans.get(cluster)?.hasNoFile ?? !plans.has(cluster)) &&
    !/\S/.test(ownPlan.parsed.text);
  return [
    ...(isEmptyPlan
      ? [
          {
            path: ownPlan.path,
            use: 'used',
            reason: message(messages.emptyPlan, { path: ownPlan.path }),
          } as const,
        ]
      : []),
    ...(straysIn(files).get(folderOf(topology)) ?? []).flatMap((stray) =>
      entriesOf(stray, cluster, workspace),
    ),
    ...files
      .filter(({ foundAs, path }) => foundAs === 'unsearched' && path.startsWith(commonFolder([topology])))
      .slice(0, 1)
      .map(({ path }) =>
        leftOut(path, message(messages.unsearched, { path, topology }), message(messages.ownFolder), {
          headlines: [message(messages.unsearchedHeadline)],
          clause: message(messages.unsearchedClause),
        }),
      ),
  ];
}

function entriesOf({ file, kind }: Stray, cluster: Cluster, workspace: Workspace): FileEntry[] {
  const { path, parsed, unreadable } = file;
  if (kind === 'objects') return cluster.kubernetes ? unknownObjects(cluster, parsed) : [];
  if (kind === 'plan') return planEntries(path, cluster, workspace);
  const isManifest = kind === '.yaml' || (kind === 'damaged' && /\.ya?ml$/i.test(path));
  // TiUP has one file for a cluster, so another YAML file is no part of it.
  if ((isManifest && !cluster.kubernetes) || filesOf(cluster).includes(path)) return [];
  if (kind !== 'damaged')
    return file.read.kind !== 'none'
      ? []
      : [
          leftOut(
            path,
            message(messages.misnamed, { path }),
            message(messages.rename, { path, ending: kind }),
          ),
        ];
  const isPage = /^\s*<[!?a-z]/i.test(parsed.text);
  const cause = isPage ? messages.page : /\S/.test(parsed.text) ? messages.broken : messages.empty;
  const notText = isText(parsed) ? undefined : syntaxRefusal([file]);
  const reason = unreadable
    ? message(messages.locked, { why: unreadable })
    : (notText ?? message(cause, { path }));
  return [{ ...leftOut(path, reason, message(messages.restore, { path })), use: 'not-understood' }];
}

/** A plan file that no topology has may be this cluster's if it is named after it, or if the cluster has none. */
function planEntries(path: string, cluster: Cluster, workspace: Workspace): FileEntry[] {
  // A plan file is never named after a patch.
  const isWhole = (one: { readonly path: string }) => !workspace.layering?.parts.has(one.path);
  const [files, clusters] = [workspace.files.filter(isWhole), workspace.clusters.filter(isWhole)];
  const topology = savedPath(cluster.base ?? cluster.path);
  const isTaken = files.some((file) => planPath(file.path).toLowerCase() === path.toLowerCase());
  const stemOf = (one: string) => one.toLowerCase().replace(/(?:[._-]plan|\.ya?ml|\.txt)+$/, '');
  const namesakes = clusters
    .filter((one) => stemOf(savedPath(one.path)) === stemOf(path))
    .map((one) => savedPath(one.path));
  const plan = workspace.plans.get(cluster);
  const hasOwn = plan !== undefined && !plan.hasNoFile && !borrowedPlanPath({ cluster, plan });
  const isRival = path.toLowerCase().replace(/yml$/, 'yaml') === planPath(topology).toLowerCase();
  const isOurs = hasOwn ? isRival : namesakes.length === 0 || namesakes.includes(topology);
  if (isTaken || !isOurs) return [];
  const args = { path, wanted: planPath(topology), topology };
  const advice = message(hasOwn ? messages.mergePlan : messages.renamePlan, args);
  return [leftOut(path, message(messages.plan, args), advice)];
}

function leftOut(path: string, reason: Message, advice: Message, words: FileEntry['doubt'] = {}): FileEntry {
  const doubt = {
    headlines: [message(messages.headline, { name: nameOf(path) }), message(messages.anyFile)],
    clause: message(messages.clause, { path }),
    finding: { code: strayCode, severity: 'warning' },
    advice,
    ...words,
  } as const;
  return { path, use: 'left-out', reason, isQuiet: true, doubt };
}
