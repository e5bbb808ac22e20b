/** Lists the files with which an option of `compare` gets a folder of its own. */

import type { Language } from '../../base/messages/message';
import { savedPath } from '../../base/text/rendered-path';
import { copiedFiles } from '../../generate/copy/cluster-files';
import { copiedDumps } from '../../generate/copy/dumps';
import { copiedLists } from '../../generate/copy/kubectl-lists';
import { withSettings } from '../../generate/copy/settings';
import { isFaithful, withTakenOver } from '../../generate/copy/taken-over';
import { leaderScriptOf } from '../../generate/reshape/leader-rules';
import { baseOf } from '../../input/cluster/described-in';
import { historyPath } from '../../input/import/history/history';
import { leaderFileNames } from '../../model/description/placement/leader-priorities';
import type { InputFile } from '../../workspace/files';
import { nameOf, resolvePath } from '../../workspace/paths';
import { type OpenedCluster, type Proposal, proposalOf } from '../../workspace/proposal/proposal';
import { keptHistoryOf } from '../../workspace/tree/history';
import { openWorkspace } from '../../workspace/workspace';

/**
 * Returns the files of a version, the topology first and under today's name. They suffice for a comparison with today's
 * cluster, which supplies the dumps and the version.
 */
export function filesToWrite(
  today: OpenedCluster | undefined,
  version: OpenedCluster,
  language: Language,
): InputFile[] {
  const name = nameOf(savedPath((today ?? version).cluster.path));
  // Standard input and pipes have no name by which a folder's topology would be found.
  const files = copiedFiles(version, name.includes('.') ? name : 'topology.yaml', today);
  const text = leaderScriptOf(version, language);
  const beside = (path = '') => resolvePath(path, leaderFileNames.script);
  return text === undefined
    ? files
    : [...files, { path: beside(files[0]?.path), text, copyOf: beside(version.cluster.path) }];
}

export interface WholeCluster {
  /** The topology comes first. */
  readonly files: readonly InputFile[];
  /** False if the version has facts that no file of one cluster can state, such as a store that only a dump lists. */
  readonly isFaithful: boolean;
}

/** Returns the files that give a version's answers on their own, without today's files and without flags. */
export function wholeCluster(
  firstOption: OpenedCluster | undefined,
  version: OpenedCluster | Proposal,
  language: Language,
): WholeCluster {
  // What a proposal has taken over is recognised by identity, so its own reading of today's files is needed.
  const today = 'today' in version ? version.today : firstOption;
  const originals = [...version.workspace.files, ...(today?.workspace.files ?? [])];
  const copies = withSettings(filesToWrite(today, version, language), originals);
  const path = copies[0]?.path ?? '';
  // A scale-out file is written beside today's cluster, and takes over that cluster's facts there too.
  const isPart = version.cluster.kind === 'tiup-scale-out';
  const whole = isPart && 'today' in version ? version.today : version;
  const [nodes, todaysNodes] = [whole, today].map((one) => one?.cluster.kubernetes?.nodes?.length);
  const lists = copiedLists(whole.cluster, path, (nodes ?? 0) > (todaysNodes ?? Number.POSITIVE_INFINITY));
  const files = [...copies, ...copiedDumps(whole.cluster, originals, path), ...lists];
  const workspace = openWorkspace(files);
  const cluster = workspace.clusters.find(
    (one) => one.path === path && (!one.kubernetes || one.name === version.cluster.name),
  );
  // The next review goes on from the history, also if it is another version's.
  const [history] = [version, ...('today' in version ? [today, firstOption] : [])].flatMap((one) => {
    const kept = one && keptHistoryOf(one.cluster, one.workspace);
    return kept?.text ? { path: resolvePath(path, historyPath), text: kept.text, copyOf: kept.path } : [];
  });
  const withHistory = (others: readonly InputFile[]) => (history ? [...others, history] : others);
  if (cluster === undefined) return { files: withHistory(files), isFaithful: false };
  const start = proposalOf(workspace, baseOf(cluster, workspace.clusters) ?? cluster);
  const base = baseOf(version.cluster, version.workspace.clusters);
  const todaysPlan = base ? version.workspace.plans.get(base) : 'today' in version ? today?.plan : undefined;
  const copy = withTakenOver({ ...start, files, options: {} }, whole, todaysPlan);
  return { files: withHistory(copy.files), isFaithful: isFaithful(copy, whole) };
}
