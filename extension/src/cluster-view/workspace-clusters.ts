/** Finds the topology files of the workspace, and the clusters in them. */

import { Uri, workspace } from 'vscode';
import {
  type ClustersAnswer,
  type ClustersParams,
  clustersRequest,
  type WorkspaceCluster,
} from '../../../server/src/protocol/clusters';
import type { ServerConnection } from '../client';
import { mayHoldCluster } from '../detect';
import { isSupportedDocument } from '../documents';
import { readFile } from '../read-file';

/** The maximum number of YAML files that are read to list the clusters. */
const maxFilesRead = 2000;

/** The maximum number of file names that the search returns. */
const maxSearchResults = 20_000;

/** The size limit of a file that may be a topology. */
const maxTopologyBytes = 16 * 1024 * 1024;

/** The number of files that are read concurrently. */
const batchSize = 20;

/** Matches the paths that probably are topologies. These files are read first. */
const likelyPath = /topo|ti(?:db|up|kv)|cluster|meta\./i;

/**
 * Returns the complete clusters of all saved and open files, sorted by path. Starts the server only if a
 * file looks like a topology.
 */
export async function workspaceClusters(session: ServerConnection): Promise<readonly WorkspaceCluster[]> {
  const clusters: WorkspaceCluster[] = [];
  const uris = new Set((await topologyFiles()).map(String));
  // The loop also visits the overlays that it adds.
  for (const uri of uris) {
    const params: ClustersParams = { uri };
    const answer = await session.request<ClustersAnswer>(clustersRequest, params);
    clusters.push(...answer.clusters);
    for (const overlay of answer.overlays ?? []) uris.add(Uri.parse(overlay).toString());
  }
  return clusters.filter(({ isUnread }) => !isUnread);
}

/** Returns the saved and open files that look like topologies, sorted by path. */
export async function topologyFiles(): Promise<Uri[]> {
  const uris: Uri[] = [];
  for await (const uri of topologies()) uris.push(uri);
  return uris.sort((one, other) => one.path.localeCompare(other.path));
}

/** Returns true if a file looks like a topology. Unsaved text in the editor takes precedence over the file. */
export async function looksLikeTopology(uri: Uri): Promise<boolean> {
  const key = uri.toString();
  const openDocument = workspace.textDocuments.find((one) => one.uri.toString() === key && !one.isClosed);
  if (openDocument === undefined ? !/\.ya?ml$/i.test(uri.path) : openDocument.languageId !== 'yaml')
    return false;
  // Use the editor's text only if it is unsaved. Otherwise read the disk, because VS Code keeps a document for a while
  // after its file is deleted.
  const content =
    openDocument?.isDirty || openDocument?.isUntitled
      ? { text: openDocument.getText() }
      : await readFile({ uri: key, bytesMost: maxTopologyBytes });
  if (content === null) return false;
  return mayHoldCluster('text' in content ? content.text : '', uri.path) || hasPlanFile(uri);
}

async function hasPlanFile(uri: Uri): Promise<boolean> {
  const path = uri.path.replace(/\.ya?ml$/i, '.plan.yaml');
  return (
    path !== uri.path &&
    workspace.fs.stat(uri.with({ path })).then(
      () => true,
      () => false,
    )
  );
}

/** Returns a changed file with the files that it may make into topologies: those that a plan file is named after. */
export function withTopologiesOf(uri: Uri): Uri[] {
  const stem = /^(.*)\.plan\.yaml$/.exec(uri.path)?.[1];
  return [uri, ...(stem ? ['yaml', 'yml'].map((ending) => uri.with({ path: `${stem}.${ending}` })) : [])];
}

async function* topologies(): AsyncGenerator<Uri> {
  const savedUris = await workspace.findFiles(
    '**/*.{yaml,yml}',
    '**/{node_modules,.git,*.alternatives}/**',
    maxSearchResults,
  );
  const openUris = workspace.textDocuments.filter(isSupportedDocument).map(({ uri }) => uri);
  const likelyUris = savedUris.filter((uri) => likelyPath.test(workspace.asRelativePath(uri, false)));
  const uniqueUris = new Map([...openUris, ...likelyUris, ...savedUris].map((uri) => [uri.toString(), uri]));
  const unreadUris = [...uniqueUris.values()].slice(0, maxFilesRead);
  while (unreadUris.length > 0) {
    const batch = unreadUris.splice(0, batchSize);
    const isTopology = await Promise.all(batch.map(looksLikeTopology));
    yield* batch.filter((_, index) => isTopology[index]);
  }
}
