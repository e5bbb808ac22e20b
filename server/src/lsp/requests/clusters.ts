import type { CancellationToken } from 'vscode-languageserver';
import { sanitizeLine, type Template } from '#core/base';
import { type Cluster, clusterId, isDescribedIn } from '#core/input';
import { resolvePath } from '#core/workspace';
import type { ClustersAnswer, ClustersParams, TreeRow, WorkspaceCluster } from '../../protocol/clusters';
import type { OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';
import { isWanted } from '../work/failure';
import { filesBeside } from './scenario-choices';

const broken: Template = { en: 'The file has a syntax error', 'zh-cn': '文件有语法错误' };

export const noClusters: ClustersAnswer = { clusters: [], files: {} };

/** `regionwise/clusters`: the whole clusters that begin in a file. A scale-out file is a change of one, and lists none. */
export async function clusters(
  session: Session,
  params: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { documents, settings } = session;
  // A file that is not open has a language too.
  if (documents.get(params.uri) === undefined) await settings.learn(params.uri);
  const answer = await documents.borrow(params.uri, async (document) => {
    // Nothing asks again for a closed file when its plan arrives late.
    while (documents.awaitsFiles && !token.isCancellationRequested) await documents.settled(document);
    return clustersOf(session, document, params, token);
  });
  return answer ?? noClusters;
}

async function clustersOf(
  session: Session,
  document: OpenDocument,
  { withTrees = false, simulated = [] }: ClustersParams,
  token: CancellationToken,
): Promise<ClustersAnswer> {
  const { documents, longWork } = session;
  const { uri, path } = document;
  const reading = documents.read(document);
  const language = languageOf(session, uri);
  const files = Object.fromEntries(
    document.inputs.map((file) => [file.path, documents.uriAt(file.path) ?? uri]),
  );

  const treeOf = async (cluster: Cluster, index: number): Promise<TreeRow | undefined> => {
    if (reading.broken) return brokenRow(cluster, broken[language]);
    const scenarios = (await filesBeside(session, document, [cluster])).map(({ label, detail, runs }) => {
      const scenario = resolvePath(path, label);
      files[scenario] = runs[0]?.run.scenario ?? uri;
      return { path: scenario, detail };
    });
    const down = simulated
      .filter((run) => isDescribedIn(cluster, documents.pathOf(run.uri)) && isWanted(cluster, run.cluster))
      .flatMap((run) => run.down);
    if (token.isCancellationRequested) return undefined;
    const asked = { path, language, cluster: index, down, scenarios };
    return longWork.do({ work: 'tree', asked, document, token });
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
  return { clusters: found, files };
}

/** Parts of a broken file may be out of sight, so it gets no verdict. */
function brokenRow({ name, path }: Cluster, detail: string): TreeRow {
  const at = { path, line: 0, character: 0 };
  return { kind: 'cluster', label: sanitizeLine(name), detail, status: 'unknown', at, children: [] };
}
