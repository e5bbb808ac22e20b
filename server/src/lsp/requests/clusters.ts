import type { CancellationToken } from 'vscode-languageserver';
import { type Language, sanitizeLine, tr, translate } from '#core/base';
import { type Cluster, clusterId, isDescribedIn } from '#core/input';
import type { SimulateResult } from '#core/model';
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
import { isWanted } from '../work/failure';
import { filesOf } from './report';
import { filesBeside } from './scenario-choices';

const broken = tr('The file has a syntax error');

export const noClusters: ClustersAnswer = { clusters: [], files: {} };

/** Answers `regionwise/clusters` with the complete clusters that begin in a file. A scale-out file lists none. */
export async function clusters(
  session: Session,
  params: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { documents, settings } = session;
  // Fetch the settings of a closed file, because they choose the language.
  if (documents.get(params.uri) === undefined) await settings.learn(params.uri);
  const answer = await documents.borrow(params.uri, (document) =>
    clustersOf(session, document, params, token),
  );
  return answer ?? noClusters;
}

async function clustersOf(
  session: Session,
  document: OpenDocument,
  { withTrees = false, simulated = [], judged: known, judgesScenarios = false }: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { documents, longWork } = session;
  const { uri, path } = document;
  const reading = documents.read(document);
  const language = languageOf(session, uri);
  const files = Object.fromEntries(
    document.inputs.map((file) => [file.path, documents.uriAt(file.path) ?? uri]),
  );
  const judged = { ...known };
  let hasUnjudged = false;

  const treeOf = async (cluster: Cluster, index: number): Promise<TreeRow | undefined> => {
    if (reading.broken) return brokenRow(cluster, translate(broken, language));
    const scenarios = [];
    for (const { label, detail, runs } of await filesBeside(session, document, [cluster])) {
      const [own, ownUri] = [resolvePath(path, label), runs[0]?.run.scenario ?? uri];
      files[own] = ownUri;
      const verdict =
        judged[own] ?? (judgesScenarios ? await judge(session, ownUri, language, token) : undefined);
      if (verdict === undefined) hasUnjudged = true;
      else judged[own] = verdict;
      Object.assign(files, verdict?.files);
      scenarios.push({ path: own, detail, ...verdict });
    }
    const shown = runsOn(session, cluster, simulated);
    const down = shown.flatMap((run) => run.down);
    if (token.isCancellationRequested) return undefined;
    const about = { path, language, cluster: index };
    const fail = shown.flatMap((run) => run.fail ?? []);
    const takeDowns = await longWork.do({
      work: 'takeDowns',
      asked: { ...about, fail },
      document,
      purpose: 'tree',
      token,
    });
    if (token.isCancellationRequested) return undefined;
    const asked = { ...about, down, scenarios, takeDowns };
    const row = await longWork.do({ work: 'tree', asked, document, token });
    const caption = shown[0]?.caption;
    return row && caption
      ? { ...row, status: caption.status, detail: caption.text, verdict: caption.lens, isSimulated: true }
      : row;
  };

  const found: WorkspaceCluster[] = [];
  for (const [index, cluster] of reading.clusters.entries()) {
    if (cluster.fragment || cluster.kind === 'tiup-scale-out' || cluster.path !== path) continue;
    const tree = withTrees ? await treeOf(cluster, index) : undefined;
    found.push({
      uri,
      ...(reading.clusters.length > 1 && { cluster: clusterId(cluster) }),
      name: sanitizeLine(cluster.name),
      detail: cluster.version.origin === 'default' ? '' : sanitizeLine(cluster.version.value),
      path: sanitizeLine(path),
      ...(tree && { tree }),
    });
  }
  return { clusters: found, files, ...(withTrees && { judged, hasUnjudged }) };
}

/** Returns the currently displayed simulations that apply to this cluster. */
export function runsOn(
  { documents }: Session,
  cluster: Cluster,
  simulated: readonly SimulatedDown[],
): SimulatedDown[] {
  return simulated.filter(
    (run) => isDescribedIn(cluster, documents.pathOf(run.uri)) && isWanted(cluster, run.cluster),
  );
}

/** Simulates a scenario and returns its verdict, or undefined if cancelled. A scenario that cannot be simulated fails. */
async function judge(
  session: Session,
  scenario: string,
  language: Language,
  token: CancellationToken,
): Promise<JudgedScenarios[string] | undefined> {
  if (token.isCancellationRequested) return undefined;
  return session.documents.borrow(scenario, async (document) => {
    if (token.isCancellationRequested) return undefined;
    session.documents.read(document);
    const files = filesOf(session, document);
    const asked = { scenario, path: document.path, language };
    const answer = await session.longWork.do({ work: 'failure', asked, document, purpose: 'tree', token });
    if (answer === undefined) return undefined;
    if ('problem' in answer) return { passes: false, verdict: answer.problem, files };
    const { verdict, outcome, expect }: SimulateResult = JSON.parse(answer.played);
    return { passes: verdict.ok, hasExpectations: expect.length > 0, verdict: outcome.headline, files };
  });
}

/** Returns the row of a cluster whose file has a syntax error. It has no verdict, because parts may be unread. */
function brokenRow({ name, path }: Cluster, detail: string): TreeRow {
  const at = { path, line: 0, character: 0 };
  return { kind: 'cluster', label: sanitizeLine(name), detail, status: 'unknown', at, children: [] };
}
