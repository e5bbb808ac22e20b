/**
 * This module lists the clusters of a file for the editor's side bar. On request, each cluster has a *tree*: the rows
 * for its verdict, its failure domains and its scenarios.
 */

import type { CancellationToken } from 'vscode-languageserver';
import { type Language, render, sanitizeLine } from '#core/base';
import { type ListedCluster, unusableVerdict } from '#core/commands';
import { type Cluster, clusterId, isDescribedIn, writtenPath } from '#core/input';
import { type SimulateResult, statusMarks } from '#core/model';
import { resolvePath } from '#core/workspace';
import type {
  ClustersAnswer,
  ClustersParams,
  JudgedScenarios,
  SimulatedDown,
  TreeRow,
  WorkspaceCluster,
} from '../../protocol/clusters';
import type { OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';
import { matchesIdOrName } from '../work/failure';
import { isReplaced, listedIn } from '../work/overview/rows';
import type { TakeDownsJobParams } from '../work/take-downs';
import type { TreeJobParams } from '../work/tree';
import { overlaysIn, withListedFile } from './listed-file';
import { fileUrisByPath } from './report';
import { scenarioFileChoices } from './scenario-choices';
import { LastAnswers } from './while-unchanged';

export const noClusters: ClustersAnswer = { clusters: [], files: {} };

/**
 * Answers `regionwise/clusters` with the complete clusters that begin in a file, and with those that are too damaged to
 * be read. A scale-out file lists none.
 */
export function clusters(
  session: Session,
  params: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { uri } = params;
  return withListedFile(session, uri, {
    recognised: (document, files) => {
      // The side bar asks for all names first. The worker for their verdicts can start meanwhile.
      session.jobRunner.prepare();
      return clustersOf(session, document, { ...files }, params, token);
    },
    other: (listed, files) => ({
      clusters: listed.map((one) => unreadCluster(one, uri, languageOf(session, uri))),
      files,
    }),
  });
}

async function clustersOf(
  session: Session,
  document: OpenDocument,
  urisByPath: Record<string, string>,
  { withTrees = false, simulated = [], judged: earlierVerdicts, judgesScenarios = false }: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { documents } = session;
  const { uri, path } = document;
  const reading = documents.read(document);
  const language = languageOf(session, uri);
  const { analysis } = reading;
  const unusable = listedIn(path, analysis).filter(({ problem }) => problem !== undefined);
  const scenarioVerdicts = { ...earlierVerdicts };
  let hasUnjudged = false;

  // This builds the tree of one cluster. It also adds to `urisByPath` and `scenarioVerdicts`, and may set
  // `hasUnjudged`.
  const treeOf = async (cluster: Cluster, index: number): Promise<TreeRow | undefined> => {
    // Parts of such a file may be unread, so its row has no children.
    if (reading.hasSyntaxError)
      return unusableRow(
        { name: cluster.name, path, cluster, problem: unusable[0]?.problem, analysis },
        language,
      );
    const scenarios = [];
    for (const { label, detail, runs } of await scenarioFileChoices(session, document, [cluster])) {
      const [scenarioPath, scenarioUri] = [resolvePath(path, label), runs[0]?.run.scenario ?? uri];
      urisByPath[scenarioPath] = scenarioUri;
      const verdict =
        scenarioVerdicts[scenarioPath] ??
        (judgesScenarios ? await judgeScenario(session, scenarioUri, language, token) : undefined);
      if (verdict === undefined) hasUnjudged = true;
      else scenarioVerdicts[scenarioPath] = verdict;
      Object.assign(urisByPath, verdict?.files);
      scenarios.push({ path: scenarioPath, detail, ...verdict });
    }
    const displayedRuns = simulationsOfCluster(session, cluster, simulated);
    if (token.isCancellationRequested) return undefined;
    const row = await clusterRow(session, document, token, {
      path,
      language,
      cluster: index,
      scenarios,
      down: displayedRuns.flatMap((run) => run.down),
      cutOff: displayedRuns.flatMap((run) => run.cutOff ?? []),
      fail: displayedRuns.flatMap((run) => run.fail ?? []),
    });
    const caption = displayedRuns[0]?.caption;
    return row && caption
      ? { ...row, status: caption.status, detail: caption.text, verdict: caption.lens, isSimulated: true }
      : row;
  };

  const listedClusters: WorkspaceCluster[] = [];
  for (const [index, cluster] of reading.clusters.entries()) {
    if (!isComplete(cluster) || writtenPath(cluster.path) !== path || isReplaced(cluster, analysis)) continue;
    const tree = withTrees ? await treeOf(cluster, index) : undefined;
    listedClusters.push({
      uri,
      ...(reading.clusters.length > 1 && { cluster: clusterId(cluster) }),
      name: sanitizeLine(cluster.name),
      detail: cluster.version.origin === 'default' ? '' : sanitizeLine(cluster.version.value),
      path: sanitizeLine(path),
      ...(tree && { tree }),
    });
  }
  return {
    clusters: [
      ...listedClusters,
      ...unusable.flatMap((one) =>
        one.cluster && isComplete(one.cluster) ? [] : unreadCluster(one, uri, language),
      ),
    ],
    files: urisByPath,
    ...overlaysIn(analysis, urisByPath),
    ...(withTrees && { judged: scenarioVerdicts, hasUnjudged }),
  };
}

function isComplete({ fragment, kind }: Cluster): boolean {
  return !fragment && kind !== 'tiup-scale-out';
}

const lastRows = new LastAnswers<TreeRow>();

/** Returns the row of a cluster. */
function clusterRow(
  session: Session,
  document: OpenDocument,
  token: CancellationToken,
  allParams: Omit<TreeJobParams, 'takeDowns'> & TakeDownsJobParams,
): Promise<TreeRow | undefined> {
  const { jobRunner } = session;
  const { fail, ...params } = allParams;
  const { path, language, cluster } = params;
  return lastRows.whileUnchanged(session, document, allParams, async () => {
    // Find out which machines can be taken down now, given the simulated failures.
    const takeDowns = await jobRunner.run({
      job: 'takeDowns',
      params: { path, language, cluster, fail },
      document,
      purpose: 'tree',
      token,
    });
    return takeDowns && jobRunner.run({ job: 'tree', params: { ...params, takeDowns }, document, token });
  });
}

/** Filters the simulations shown in the editor down to those of this cluster. */
export function simulationsOfCluster(
  { documents }: Session,
  cluster: Cluster,
  simulated: readonly SimulatedDown[],
): SimulatedDown[] {
  return simulated.filter(
    (run) => isDescribedIn(cluster, documents.pathOf(run.uri)) && matchesIdOrName(cluster, run.cluster),
  );
}

/**
 * Simulates a scenario and returns its verdict, or undefined if cancelled. A scenario that cannot be simulated counts
 * as failed.
 */
async function judgeScenario(
  session: Session,
  scenarioUri: string,
  language: Language,
  token: CancellationToken,
): Promise<JudgedScenarios[string] | undefined> {
  if (token.isCancellationRequested) return undefined;
  return session.documents.withDocument(scenarioUri, async (document) => {
    if (token.isCancellationRequested) return undefined;
    // A job uses the document's latest reading, so bring that up to date.
    session.documents.read(document);
    const urisByPath = fileUrisByPath(session, document);
    const jobParams = { scenario: scenarioUri, path: document.path, language };
    const answer = await session.jobRunner.run({
      job: 'failure',
      params: jobParams,
      document,
      purpose: 'tree',
      token,
    });
    if (answer === undefined) return undefined;
    if ('problem' in answer) return { passes: false, verdict: answer.problem, files: urisByPath };
    const { verdict, outcome, expect }: SimulateResult = JSON.parse(answer.played);
    return {
      passes: verdict.ok,
      hasExpectations: expect.length > 0,
      verdict: outcome.headline,
      files: urisByPath,
    };
  });
}

/** Returns the entry of a file that gives no complete cluster, although the overview has a row for it. */
function unreadCluster(listed: ListedCluster, uri: string, language: Language): WorkspaceCluster {
  const tree = unusableRow(listed, language);
  return { uri, name: tree.label, detail: '', path: sanitizeLine(listed.path), isUnread: true, tree };
}

/** Returns the row of a cluster that cannot be modelled, with the mark and the cause that the overview gives it. */
function unusableRow(
  listed: Pick<ListedCluster, 'name' | 'path' | 'cluster' | 'problem' | 'analysis'>,
  language: Language,
): TreeRow {
  const { name, path, problem, analysis } = listed;
  const { status, headline } = unusableVerdict(listed, analysis, language);
  return {
    kind: 'cluster',
    label: sanitizeLine(name),
    detail: headline,
    status,
    verdict: `${statusMarks[status]} ${problem ? render(problem, language) : headline}`,
    at: { path, line: 0, character: 0 },
    children: [],
  };
}
