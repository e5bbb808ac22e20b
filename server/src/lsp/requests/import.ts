import type { CancellationToken } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { pastedIn } from '#core/commands';
import { type EarlierImport, importedPaths } from '#core/generate';
import { type Cluster, savedPath, writtenPath } from '#core/input';
import { isPlanName, planPath } from '#core/workspace';
import type { ImportParams, ImportResponse } from '../../protocol/import';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { type Session, sessionLanguage } from '../session';
import { importAnswer } from '../work/import';

/** The name of pasted text. Messages use it where they would use a file name. */
export const pastedTextName = tr('pasted text');

/**
 * Answers `regionwise/import` with the files that `regionwise import` would create for a pasted text. `into` may be the
 * URI of an earlier import of the same cluster; the answer then updates those files. With `quiet`, unrecognised text
 * gives null instead of a problem.
 */
export async function importText(
  session: Session,
  { text, name, dateOrder, columns, force, quiet, into }: ImportParams,
  token: CancellationToken,
): Promise<ImportResponse | null> {
  if (quiet === true && pastedIn({ path: 'pasted.yaml', text }) === undefined) return null;
  const language = sessionLanguage(session);
  const params = {
    file: { path: name ?? translate(pastedTextName, language), text },
    earlier: into === undefined ? undefined : await earlierImport(session, into),
    isChosen: name !== undefined,
    options: {
      language,
      today: session.host.today(),
      ...((dateOrder === 'dmy' || dateOrder === 'mdy') && { dateOrder }),
      ...(Array.isArray(columns) && { columns: columns.map(String) }),
      force: force === true,
    },
  };
  // An update sizes the cluster twice, which takes too long for this thread.
  const onWorker = async (document: OpenDocument) =>
    (await session.jobRunner.run({
      job: 'importInto',
      params: { ...params, path: document.path },
      document,
      token,
    })) ?? null;
  const answer =
    into && params.earlier
      ? await session.documents.withDocument(into, onWorker, { needsFindings: false })
      : undefined;
  return answer === undefined ? importAnswer(params) : answer;
}

/** Returns true if the client can import a history into this cluster, which must be whole and have the document's name. */
export function canReadHistory({ client }: Session, { uri, path }: OpenDocument, cluster: Cluster): boolean {
  const isWhole = !cluster.fragment && cluster.base === undefined;
  return (
    client.readsHistories &&
    // A patch may be named like the manifest of its base.
    (cluster.overlay === undefined || writtenPath(cluster.path) === savedPath(cluster.path)) &&
    isSavedYaml(uri, path) &&
    isWhole &&
    [savedPath(cluster.path), planPath(cluster.path)].includes(path)
  );
}

const isSavedYaml = (uri: string, path: string) => /\.ya?ml$/i.test(path) && !uri.startsWith('untitled:');

/** Reads the current files of an earlier import, given the URI of its topology or its plan. */
async function earlierImport({ documents }: Session, uri: string): Promise<EarlierImport | undefined> {
  const name = documents.pathOf(uri).split('/').at(-1) ?? '';
  if (!isSavedYaml(uri, name)) return undefined;
  const topology = isPlanName(name) ? name.replace(/\.plan(\.ya?ml)$/i, '$1') : name;
  const files = importedPaths(topology).map(async (path) => {
    const text = await documents.textOf(resolveUri(uri, path) ?? uri);
    return text === undefined ? [] : [{ path, text }];
  });
  return { topology, files: (await Promise.all(files)).flat() };
}
