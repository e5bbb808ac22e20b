/**
 * Reads the alternatives that the tab *Design* keeps beside a topology. One file lists them with their edits.
 * Regionwise 0.4.0 kept a numbered folder with the whole cluster for each, and those are read too.
 */

import { formatIn, tr } from '#core/base';
import { alternativeListName, type ListEntry, parseList, wantedOf } from '#core/commands';
import { type Cluster, clusterId, savedPath, writtenPath } from '#core/input';
import { alternativesSuffix, nameOf } from '#core/workspace';
import { languageOf, type Session } from '../session';
import type { Alternative, Alternatives } from '../work/proposal/alternatives';
import type { OpenDocument } from './document';
import { resolveUri } from './neighbours';

export const numberedName = tr('Alternative {number}');

const unreadable = tr(
  '{file} cannot be read, so it is left as it is. It must be JSON with a list `alternatives`, each with its own `name` and its `edits`.',
);

export interface ListFile {
  /** Undefined for an untitled topology. */
  readonly uri: string | undefined;
  /** The path from the folder of the topology. */
  readonly file: string;
  /** Undefined if the file does not exist. */
  readonly text: string | undefined;
  readonly entries: readonly ListEntry[];
  /** The entries without those of the manifest's other clusters. */
  readonly own: readonly ListEntry[];
  readonly problem: string | undefined;
}

const folderOf = ({ path }: Cluster) =>
  `${nameOf(savedPath(path)).replace(/\.[^.]*$/, '')}${alternativesSuffix}`;

function uriBeside({ documents }: Session, { uri }: OpenDocument, { path }: Cluster, file: string) {
  return uri.startsWith('untitled:')
    ? undefined
    : resolveUri(documents.uriAt(writtenPath(path)) ?? uri, file);
}

/** Reads the list of a cluster's alternatives anew, because nothing watches it. */
export async function readList(
  session: Session,
  document: OpenDocument,
  cluster: Cluster,
): Promise<ListFile> {
  const file = `${folderOf(cluster)}/${alternativeListName}`;
  const uri = uriBeside(session, document, cluster, file);
  const otherIds = session.documents
    .read(document)
    .analysis.clusters.map(clusterId)
    .filter((id) => id !== clusterId(cluster));
  const read = uri === undefined ? undefined : await session.documents.fileAt(uri);
  const entries = read?.unreadable || read?.text.includes('\ufffd') ? undefined : parseList(read?.text ?? '');
  return {
    uri,
    file,
    text: read?.text,
    entries: entries ?? [],
    own: entries?.filter((entry) => !otherIds.some((id) => id === entry.cluster)) ?? [],
    problem: entries ? undefined : formatIn(languageOf(session, document.uri))(unreadable, { file }),
  };
}

/** Returns the alternatives that are whole copies of the cluster. */
export async function readCopies(
  session: Session,
  document: OpenDocument,
  cluster: Cluster,
): Promise<Alternative[]> {
  const { documents } = session;
  const copies: Alternative[] = [];
  for (const number of document.uri.startsWith('untitled:') ? [] : [1, 2, 3]) {
    const folder = `${folderOf(cluster)}/${number}`;
    const uriOf = (name: string) => uriBeside(session, document, cluster, `${folder}/${name}`) ?? '';
    const files = await documents.withDocument(
      uriOf(nameOf(savedPath(cluster.path))),
      async ({ inputFiles }) => inputFiles,
    );
    if (files === undefined) continue;
    // That file has the title of each edit as a comment.
    const titles = (await documents.textOf(uriOf('edits.yaml')))?.match(/(?<=^# ).+/gm) ?? [];
    const name = formatIn(languageOf(session, document.uri))(numberedName, { number });
    copies.push({ name, folder, files, titles });
  }
  return copies;
}

/** Returns all alternatives of a cluster, in the order of their columns. */
export async function readAlternatives(
  session: Session,
  document: OpenDocument,
  cluster: Cluster,
): Promise<Alternatives> {
  const [copies, { own, problem }] = await Promise.all([
    readCopies(session, document, cluster),
    readList(session, document, cluster),
  ]);
  return {
    all: [...copies, ...own.map((entry) => ({ name: entry.name, wanted: wantedOf(entry) }))],
    problem,
  };
}
