/** Lists the deployed clusters of some files, with those that cannot be read. It models none of them. */

import { groupBy } from '../../base/collections/maps';
import { compareTexts } from '../../base/collections/natural';
import { emptyRefusal, syntaxRefusal } from '../../base/findings/broken-text';
import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { writtenPath } from '../../base/text/rendered-path';
import { type Analysis, type AnalysisOptions, analyse } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import { baseOf, filesOf, holdsClusters } from '../../input/cluster/described-in';
import type { ClusterNames } from '../../model/results/overview/overview-result';
import {
  chooseCluster,
  fragmentProblem,
  isCalled,
  oneStateOfEach,
  requestedClusters,
  unknownCluster,
} from '../../workspace/choose-cluster';
import type { InputFile } from '../../workspace/files';
import { withoutLaterStates } from '../../workspace/joining';
import { failedOverlays, overlayProblemOf } from '../../workspace/kustomize/doubts';
import { withoutBases } from '../../workspace/kustomize/lineage';
import { renamedClusterOf } from '../../workspace/kustomize/renamed-cluster';
import { planPath } from '../../workspace/plans';
import { lostTopology, unreadFindings } from '../../workspace/record/findings';
import { hiddenTopology } from '../../workspace/record/strays';
import { isFoundTemplate } from '../../workspace/tree/scopes';
import { unreadTopologyProblem } from '../../workspace/unread';
import { labelledByFolder, namesOf } from './names';

const messages = {
  none: tr(
    'No TiDB cluster was found. Regionwise looks for TiUP topologies, which have `pd_servers` and `tikv_servers`, and for the manifests of TiDB Operator, such as a TidbCluster.',
  ),
  tooMany: tr(
    'The files describe {count} clusters, and an overview shows at most {most}. Name fewer folders.',
  ),
};

/** The most clusters of one overview. */
export const maxClusters = 500;

export interface ListOptions extends Pick<AnalysisOptions, 'language' | 'clusterVersion' | 'defaultVersion'> {
  readonly today?: string | undefined;
  /** True to count the findings for the figures as they are stated, and not for the amounts that are expected today. */
  readonly keepsFigures?: boolean | undefined;
  /** The name or path of the only cluster to list. */
  readonly cluster?: string | undefined;
  /** The absolute path, with `/`, of the folder at which relative paths begin. It names a cluster in that folder. */
  readonly workingFolder?: string | undefined;
}

/** A cluster whose row can be worked out. */
export interface ListedCluster extends ClusterNames {
  /** Undefined for a file from which no cluster could be read. */
  readonly cluster: Cluster | undefined;
  /** Why the files cannot be used, if reading them shows that already. */
  readonly problem: Message | undefined;
  /** All files, read but not checked by the rules. The clusters of a list share it. */
  readonly analysis: Analysis;
}

/** Returns the clusters in the order of their paths. Refuses files without a cluster, or with too many. */
export function listClusters(files: readonly InputFile[], options: ListOptions): Result<ListedCluster[]> {
  const { today, cluster: wanted, keepsFigures = false, workingFolder, ...rest } = options;
  const read = analyse(files, {
    ...rest,
    ...(today !== undefined && { today }),
    withoutRules: true,
    keepsFoldersApart: false,
    keepsFigures,
  });
  const all = labelledByFolder(clustersIn(read), workingFolder);
  if (all.length === 0) return { ok: false, problem: whyNone(read) };
  const chosen = all.filter(
    ({ name, label, path, cluster }) =>
      wanted === undefined || [name, label, path].includes(wanted) || (cluster && isCalled(cluster, wanted)),
  );
  if (chosen.length === 0) return { ok: false, problem: unknownCluster(wanted ?? '', all) };
  return chosen.length > maxClusters
    ? refused(messages.tooMany, { count: chosen.length, most: maxClusters })
    : { ok: true, result: chosen };
}

/** Returns all deployed clusters of files that have been read. Their plans must have been aged to today. */
export function clustersIn(read: Analysis): ListedCluster[] {
  const analysis = { ...read, allFindings: [...read.allFindings, ...unreadFindings(read)] };
  const failed = failedOverlays(analysis).map((one) => ({ ...one, cluster: undefined }));
  const found = [...deployedClusters(analysis), ...unreadTopologies(analysis), ...failed].sort((a, b) =>
    compareTexts(a.path, b.path),
  );
  return namesOf(found, analysis).map((named) => ({ ...named, analysis }));
}

type Found = Pick<ListedCluster, 'cluster' | 'problem' | 'path'>;

/** A scale-out file or another version stands for the cluster that it changes. */
function deployedClusters(analysis: Analysis): Found[] {
  const requested = withoutLaterStates(withoutBases(requestedClusters(analysis)), analysis);
  const bases = requested.flatMap((cluster) => baseOf(cluster, analysis.clusters) ?? []);
  const clusters = oneStateOfEach([...new Set([...requested, ...bases])], 'today');
  const wholeNames = new Set(clusters.flatMap(({ fragment, name }) => (fragment ? [] : name)));
  const filesByPath = groupBy(analysis.files, ({ path }) => path);
  return clusters.flatMap((cluster): Found[] => {
    const { fragment, isPatch, kind, kubernetes, name, path } = cluster;
    // A topology that has lost its `pd_servers` reads like a scale-out file.
    const isScaleOut = kind === 'tiup-scale-out' && !isMeantAsTopology(path, analysis);
    if (
      fragment &&
      (isPatch || isScaleOut || (kubernetes !== undefined && !cluster.overlay && wholeNames.has(name)))
    )
      return [];
    // The row of the groups says that they lack this Cluster.
    if (fragment && clusters.some((groups) => renamedClusterOf(groups, clusters) === cluster)) return [];
    const problem = fragment
      ? fragmentProblem(cluster, analysis)
      : (overlayProblemOf(cluster, analysis) ??
        syntaxRefusal(filesOf(cluster).flatMap((own) => filesByPath.get(own) ?? [])));
    return [{ cluster, problem, path: writtenPath(path) }];
  });
}

/** Returns the files that look like a topology or a manifest, but cannot be opened or are too damaged to give a cluster. */
function unreadTopologies(analysis: Analysis): Found[] {
  const plans = new Map(analysis.files.flatMap((file) => (file.read.plan ? [[file.path, file]] : [])));
  return analysis.files.flatMap((file) => {
    const { path, read, companion, unreadable } = file;
    const plan = planPath(path) === path ? undefined : plans.get(planPath(path));
    if (unreadable && isMeantAsTopology(path, analysis))
      return { cluster: undefined, problem: unreadable, path };
    const hidden = hiddenTopology(file, analysis);
    if (hidden) return { cluster: undefined, problem: hidden, path };
    // The file may have been read only because its plan file was requested.
    const isRequested = !companion || (plan !== undefined && !plan.companion);
    if (
      analysis.layering?.parts.has(path) ||
      !isRequested ||
      read.clusters.length > 0 ||
      isFoundTemplate(file)
    )
      return [];
    const isMeant = (read.kind === 'none' || holdsClusters(read.kind)) && isMeantAsTopology(path, analysis);
    if (!isMeant && (!holdsClusters(read.kind) || read.kind === 'tiup-scale-out')) return [];
    const problem =
      syntaxRefusal([file]) ??
      unreadTopologyProblem({ ...analysis, files: [file] }) ??
      emptyRefusal([file]) ??
      lostTopology(file, analysis);
    return problem ? { cluster: undefined, problem, path } : [];
  });
}

/** Returns true for a file with the usual name of a topology, or with a plan file of its own. */
function isMeantAsTopology(path: string, { lines }: Analysis): boolean {
  return /(?:^|\/)topology\.ya?ml$/.test(path) || (planPath(path) !== path && lines.has(planPath(path)));
}

/** The other commands know why a named file or a part of a cluster is not enough. */
function whyNone(analysis: Analysis): Message {
  const isNamed = analysis.files.some(({ inFolder, companion }) => !inFolder && !companion);
  const chosen =
    isNamed || analysis.clusters.length > 0 ? chooseCluster(analysis, undefined, 'proposed') : undefined;
  return chosen?.ok === false ? chosen.problem : message(messages.none);
}
