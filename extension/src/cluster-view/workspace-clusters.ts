import { type Uri, workspace } from 'vscode';
import {
  type ClustersAnswer,
  type ClustersParams,
  clustersRequest,
  type WorkspaceCluster,
} from '../../../server/src/protocol/clusters';
import type { Session } from '../client';
import { detect } from '../detect';
import { isOurs } from '../documents';
import { readFile } from '../read-file';

/** The maximum number of YAML files that are read to list the clusters. */
const listedMost = 2000;

/** The maximum number of file names that the search returns. */
const namesMost = 20_000;

/** The size limit of a file that may be a topology. */
const bytesMost = 16 * 1024 * 1024;

/** The number of files that are read concurrently. */
const batchSize = 20;

/** Matches the paths that probably are topologies. These files are read first. */
const likelyPath = /topo|ti(?:db|up|kv)|cluster|meta\./i;

/**
 * Returns the complete clusters of all saved and open files, by path. Starts the server only if a file looks like a
 * topology.
 */
export async function workspaceClusters(session: Session): Promise<readonly WorkspaceCluster[]> {
  const clusters: WorkspaceCluster[] = [];
  for (const uri of await topologyFiles()) {
    const params: ClustersParams = { uri: uri.toString() };
    clusters.push(...(await session.request<ClustersAnswer>(clustersRequest, params)).clusters);
  }
  return clusters;
}

/** Returns the saved and open files that look like topologies, sorted by path. */
export async function topologyFiles(): Promise<Uri[]> {
  const found: Uri[] = [];
  for await (const uri of topologies()) found.push(uri);
  return found.sort((one, other) => one.path.localeCompare(other.path));
}

/** Returns true if a file looks like a topology. Unsaved text in the editor takes precedence over the file. */
export async function looksLikeTopology(uri: Uri): Promise<boolean> {
  const key = uri.toString();
  const open = workspace.textDocuments.find((one) => one.uri.toString() === key && !one.isClosed);
  if (open === undefined ? !/\.ya?ml$/i.test(uri.path) : open.languageId !== 'yaml') return false;
  // Read a saved document from the disk, because VS Code keeps the document of a deleted file for a while.
  const read =
    open?.isDirty || open?.isUntitled ? { text: open.getText() } : await readFile({ uri: key, bytesMost });
  const kind = detect(read !== null && 'text' in read ? read.text : '', uri.path);
  return kind === 'tiup' || kind === 'operator';
}

async function* topologies(): AsyncGenerator<Uri> {
  const saved = await workspace.findFiles('**/*.{yaml,yml}', '**/{node_modules,.git}/**', namesMost);
  const open = workspace.textDocuments.filter(isOurs).map(({ uri }) => uri);
  const likely = saved.filter((uri) => likelyPath.test(workspace.asRelativePath(uri, false)));
  const all = new Map([...open, ...likely, ...saved].map((uri) => [uri.toString(), uri]));
  const waiting = [...all.values()].slice(0, listedMost);
  while (waiting.length > 0) {
    const batch = waiting.splice(0, batchSize);
    const looks = await Promise.all(batch.map(looksLikeTopology));
    yield* batch.filter((_, at) => looks[at]);
  }
}
