/** Reads a file of the workspace for the side bar and for the page of all clusters, whether or not it is open. */

import { type Analysis, analyse } from '#core/check';
import { clustersIn, type ListedCluster } from '#core/commands';
import { mayHaveDeliveries } from '#core/input';
import { nameOf, planPath } from '#core/workspace';
import type { ClustersAnswer } from '../../protocol/clusters';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { dispatchEvent } from '../events';
import { languageOf, type Session } from '../session';

interface Uses<T> {
  /** Answers for a file that is in one of our formats. `files` has the URIs of the files that were read, by path. */
  readonly recognised: (document: OpenDocument, files: ClustersAnswer['files']) => Promise<T>;
  /** Answers for any other file. It has a cluster if it was meant as a topology, and is empty, locked or overwritten. */
  readonly other: (clusters: readonly ListedCluster[], files: ClustersAnswer['files']) => T;
}

export async function withListedFile<T>(
  session: Session,
  uri: string,
  { recognised, other }: Uses<T>,
): Promise<T> {
  const { documents, settings } = session;
  // If the file is not open, fetch its editor settings first. They determine the language.
  if (documents.get(uri) === undefined) await settings.fetch(uri);
  const use = async (document: OpenDocument) => {
    if (documents.read(document).kind === 'none') return undefined;
    if (mayHaveDeliveries(document.getText()) && documents.addDeliveries(document))
      dispatchEvent(session, {
        kind: 'companion-changed',
        neighbour: { uri, path: document.path, named: false },
      });
    const files = document.inputFiles.map(({ path }) => [path, documents.uriAt(path) ?? uri]);
    return { answer: await recognised(document, Object.fromEntries(files)) };
  };
  const used = await documents.withDocument(uri, use, { needsFindings: false });
  if (used) return used.answer;
  // Such a document has no related files, but its plan file shows that it belongs to a cluster.
  const planUri = resolveUri(uri, nameOf(planPath(documents.pathOf(uri)))) ?? uri;
  const uris = [...new Set([uri, planUri])];
  const files = (await Promise.all(uris.map((one) => documents.fileAt(one)))).flatMap((file) => file ?? []);
  const analysis = analyse(
    files.map((file) => ({ ...file, inFolder: true })),
    { language: languageOf(session, uri), withoutRules: true },
  );
  return other(clustersIn(analysis), Object.fromEntries(uris.map((one) => [documents.pathOf(one), one])));
}

/** Returns the field of an answer that names the overlays among the files. */
export function overlaysIn(
  { layering }: Analysis,
  files: ClustersAnswer['files'],
): Pick<ClustersAnswer, 'overlays'> {
  const overlays = [...new Set(layering?.overlays.flatMap(({ layer }) => files[layer.path] ?? []))];
  return overlays.length > 0 ? { overlays } : {};
}
