/**
 * Accounts for each file that could bear on an answer: it is used, outranked, of another kind, left out, or not
 * understood. The refusals, the warnings and the doubt of every verdict come from this record.
 */

import { groupBy } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import { syntaxRefusal } from '../../base/findings/broken-text';
import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { asDeployed } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import { baseOf, filesOf, filesWithNodesOf } from '../../input/cluster/described-in';
import type { InputFileResult } from '../../model/results/results';
import { filesAbout, overlaySources, supportingFiles } from '../files-about';
import { savedHistoryOf } from '../growth/saved-history';
import { budgetPathsOf } from '../kubectl/budgets';
import { kubectlFilesOf } from '../kubectl/choose';
import { leftOutOf } from '../kustomize/doubts';
import { basesUnder } from '../kustomize/lineage';
import { renamedClusterOf, renamedClusterWords } from '../kustomize/renamed-cluster';
import { isPlanName } from '../neighbours';
import { folderOf, sameFolder } from '../paths';
import { planPath } from '../plans';
import { clustersBeside } from '../state';
import { keptHistoryOf } from '../tree/history';
import { dumpsReach } from '../tree/scopes';
import type { AnalysedFile, Workspace } from '../workspace';
import { brokenBudgetFiles } from './budget-files';
import type { FileEntry, UnreadFile } from './entry';
import { brokenList, kubectlFileEntries, openPoints } from './kubectl-lists';
import { placementEntries } from './placement-files';
import { unreadPlan } from './plan-files';
import { outrankedDumps, unfittingLists, unreadOutput } from './saved-output';
import { strayEntries } from './strays';
import { isUnknownFile, unknownFile } from './unknown-files';

const clusterMissing = tr('its groups name a Cluster that the overlay lacks');

/** Returns the entries of the files that are not simply used. A file may have several. */
export const recordOf = rememberedPair((cluster: Cluster, workspace: Workspace): readonly FileEntry[] => {
  const { files, clusters, plans } = workspace;
  const base = baseOf(cluster, clusters);
  const deployed = asDeployed(base ?? cluster);
  const { unknown, ofPlans, ofOutput, kubectlFiles } = sortedFiles(files);
  const planPaths = [...filesOf(cluster), cluster.base ?? cluster.path, ...borrowedFrom(cluster, files)].map(
    (path) => planPath(path).toLowerCase(),
  );
  const sources = cluster.kubernetes?.sources;
  const lists = kubectlFiles.length > 0 ? kubectlFilesOf(base ?? cluster, clusters, files) : [];
  const budgetPaths = budgetPathsOf(cluster, workspace);
  return [
    ...unknown.filter(
      ({ path, use }) =>
        !workspace.layering?.parts.has(path) && !(use === 'other' && budgetPaths.includes(path)),
    ),
    ...brokenBudgetFiles(cluster, workspace),
    ...brokenTopologies(cluster, files),
    ...missingCluster(cluster, clusters),
    ...ofPlans.filter(({ path }) => planPaths.includes(path.toLowerCase())),
    ...ofOutput.filter(({ path }) => isOutputOf(cluster, path, workspace)),
    ...(sources ? kubectlFileEntries(lists, sources) : []),
    ...strayLists(kubectlFiles, clusters),
    ...unfittingLists(deployed, files),
    ...(sources ? openPoints(cluster, plans.get(cluster), sources) : []),
    ...placementEntries(cluster, base, workspace),
    ...[
      cluster,
      ...basesUnder(cluster, clusters).filter(({ path }) => !sameFolder(path, cluster.path)),
    ].flatMap((one) => strayEntries(one, workspace)),
    ...savedHistoryOf(cluster, files).entries,
  ];
});

/** Returns the bases of an overlay, down to the one whose plan file it has. */
function borrowedFrom({ overlay, path }: Cluster, files: readonly AnalysedFile[]): readonly string[] {
  const hasPlan = (manifest: string) => files.some((file) => file.path === planPath(manifest));
  if (overlay === undefined || hasPlan(path)) return [];
  return overlay.bases.slice(0, overlay.bases.findIndex(hasPlan) + 1);
}

function missingCluster(groups: Cluster, clusters: readonly Cluster[]): FileEntry[] {
  const other = renamedClusterOf(groups, clusters);
  if (other === undefined || groups.overlay === undefined) return [];
  const { reason, advice, headline } = renamedClusterWords(groups, other);
  const doubt = { headlines: [headline], clause: message(clusterMissing), advice } as const;
  return [{ path: groups.overlay.path, use: 'used', reason, isQuiet: true, doubt }];
}

/** The verdict and the warnings name these errors already, as they name all errors of the cluster's own files. */
function brokenTopologies(cluster: Cluster, files: readonly AnalysedFile[]): FileEntry[] {
  const paths = filesWithNodesOf(cluster);
  return sortedFiles(files).withProblems.flatMap((file) => {
    const reason = paths.includes(file.path) ? syntaxRefusal([file]) : undefined;
    return reason ? { path: file.path, use: 'not-understood', reason, isQuiet: true } : [];
  });
}

/** Accounts for named output of kubectl if no cluster runs on Kubernetes. It is of another kind, unless it is broken. */
function strayLists(lists: readonly AnalysedFile[], clusters: readonly Cluster[]): FileEntry[] {
  if (lists.length === 0 || clusters.some(({ kubernetes }) => kubernetes)) return [];
  return lists.flatMap((file) => {
    const { path, companion, inFolder, state, kubectl } = file;
    if (companion || inFolder || state || kubectl?.parts.some(({ dumps }) => dumps?.length)) return [];
    return brokenList(file) ?? { path, use: 'other' };
  });
}

/** Returns the entries that are the same for every cluster. */
const sortedFiles = remembered((files: readonly AnalysedFile[]) => {
  const others = files.filter(
    ({ path, kubectl, history, foundAs }) => !isPlanName(path) && !kubectl && !history && foundAs !== 'stray',
  );
  return {
    unknown: others.filter(isUnknownFile).map(unknownFile),
    ofPlans: files.filter(({ path }) => isPlanName(path)).flatMap(unreadPlan),
    ofOutput: [...others.flatMap((file) => unreadOutput(file, files)), ...outrankedDumps(files)],
    withProblems: files.filter(({ parsed }) => parsed.problems.length > 0),
    kubectlFiles: files.filter(({ kubectl }) => kubectl),
  };
});

/** Output belongs to the clusters next to its folder or, if there are none, to every cluster that it reaches. */
function isOutputOf(cluster: Cluster, path: string, { files, clusters }: Workspace): boolean {
  const adjacentClusters = clustersBeside(folderOf(path), clusters);
  return adjacentClusters.length === 0
    ? dumpsReach(folderOf(path), cluster, files)
    : adjacentClusters.some((one) => one.path === cluster.path || one.path === cluster.base);
}

/** Returns the entries that keep the answers from a ✓. Those that make the commands refuse come first. */
export function unreadFiles(
  cluster: Cluster,
  workspace: Workspace,
  question?: 'stops',
): readonly UnreadFile[] {
  return recordOf(cluster, workspace)
    .filter((entry): entry is UnreadFile => entry.doubt !== undefined && entry.reason !== undefined)
    .filter(({ doubt }) => question === 'stops' || !doubt.isAboutStops)
    .sort((one, other) => Number(other.doubt.refuses === 'all') - Number(one.doubt.refuses === 'all'));
}

/** Returns an unread file that makes the commands refuse, because its content could reverse their answer. */
export function blockingUnreadFile(cluster: Cluster, workspace: Workspace): UnreadFile | undefined {
  return unreadFiles(cluster, workspace).find(({ doubt }) => doubt.refuses === 'all');
}

/** No answer rests on the history, so a damaged one raises no doubt. */
function historyEntries(cluster: Cluster, workspace: Workspace): FileEntry[] {
  const history = keptHistoryOf(cluster, workspace);
  if (history === undefined) return [];
  const { path, days } = history;
  return [days.ok ? { path, use: 'used' } : { path, use: 'not-understood', reason: days.problem }];
}

/** Returns the whole record, with one item for each file. It leaves out found files that concern other clusters. */
export function inputFilesOf(cluster: Cluster, workspace: Workspace): Unrendered<InputFileResult>[] {
  const entries = groupBy(
    [
      ...recordOf(cluster, workspace),
      ...leftOutOf(cluster, workspace).map(
        ({ path, reason }): FileEntry => ({ path, reason, use: 'left-out' }),
      ),
      ...historyEntries(cluster, workspace),
    ],
    ({ path }) => path,
  );
  const own = new Set([
    ...[cluster, baseOf(cluster, workspace.clusters) ?? []]
      .flat()
      .flatMap((one) => filesAbout(one, workspace)),
    ...supportingFiles(cluster, workspace).map(({ path }) => path),
    ...overlaySources(cluster, workspace),
    ...(workspace.files.find(({ path }) => path === cluster.path)?.governed ?? []).map(({ by }) => by),
    planPath(cluster.path),
  ]);
  const sorted = workspace.files
    .filter(({ rendering }) => !rendering)
    .sort((one, other) => (one.path < other.path ? -1 : 1));
  return sorted.flatMap(({ path, companion, inFolder, pasted, read }) => {
    const found = entries.get(path) ?? [];
    const isUsed = own.has(path) || pasted !== undefined;
    if (pasted?.isDerived || (found.length === 0 && !isUsed && (companion || inFolder || read.scenario)))
      return [];
    const use =
      found.find((entry) => entry.use !== 'used')?.use ?? (isUsed || found.length > 0 ? 'used' : 'other');
    const reasons = found.flatMap(({ reason }) => reason ?? []);
    return { path, use, ...(reasons.length > 0 && { reason: paragraph(reasons) }) };
  });
}
