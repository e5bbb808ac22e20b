/**
 * This module chooses the files that Find References and Rename search for a *name*: a host, a label's key or value, or
 * a PD member.
 */

import { type Analysis, analyse } from '#core/check';
import { isSettings, mayBeOurs } from '#core/input';
import { type InputFile, resolvePath, sameFolder } from '#core/workspace';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import type { Session } from '../session';

/** The files in which the uses of a name are searched, with their URIs. */
export interface NameScope {
  readonly analysis: Analysis;
  readonly uriOf: (path: string) => string | undefined;
  /** The number of files in the folder that were skipped because of `maxScopeFiles`. */
  readonly skippedFileCount: number;
}

/** The maximum number of files that are read from a folder. */
export const maxScopeFiles = 200;

/** The maximum length of a searched file. Longer files are generated, such as dumps. */
const maxFileCharacters = 1024 * 1024;

/** Returns the scope of a document and its related files, which is also the scope of its diagnostics. */
export function analysisScope(session: Session, document: OpenDocument): NameScope {
  const { documents } = session;
  const uriOf = (path: string) => (path === document.path ? document.uri : documents.uriAt(path));
  return { analysis: documents.read(document).analysis, uriOf, skippedFileCount: 0 };
}

/**
 * Returns the scope of a rename: `analysisScope` plus all placement rules, policies and topologies in the folder, open
 * or not. Open documents are read after the last `await`, so the user's typing cannot make the scope stale.
 */
export async function folderScope(session: Session, document: OpenDocument): Promise<NameScope> {
  const { documents, folderListings } = session;
  const fileNames = (await folderListings.fileNamesBeside(document.uri))
    .filter(mayHoldNames)
    .sort(rulesFirst);
  const uris = new Map<string, string>();
  const closedFiles: InputFile[] = [];
  for (const fileName of fileNames.slice(0, maxScopeFiles)) {
    const uri = resolveUri(document.uri, fileName);
    const path = resolvePath(document.path, fileName);
    if (uri === undefined || documents.atPath(path) !== undefined) continue;
    const file = await documents.fileAt(uri);
    if (file === undefined || file.text.length > maxFileCharacters || !mayBeOurs(path, file.text)) continue;
    uris.set(path, uri);
    closedFiles.push({ ...file, path });
  }
  // Bring the document's list of input files up to date.
  documents.read(document);
  const analysedFiles = new Map(document.inputFiles.map((file) => [file.path, file]));
  const openDocuments = documents
    .all()
    .filter(({ path }) => !analysedFiles.has(path) && sameFolder(path, document.path) && mayHoldNames(path));
  const additionalFiles: InputFile[] = [
    ...openDocuments.map((other) => ({ path: other.path, text: other.getText() })),
    ...closedFiles.filter(({ path }) => !analysedFiles.has(path)),
  ];
  const files = [...analysedFiles.values(), ...additionalFiles].sort((one, other) =>
    one.path < other.path ? -1 : 1,
  );
  const scope = analysisScope(session, document);
  return {
    analysis:
      additionalFiles.length === 0 ? scope.analysis : analyse(files, { language: 'en', withoutRules: true }),
    uriOf: (path) => scope.uriOf(path) ?? uris.get(path),
    skippedFileCount: Math.max(0, fileNames.length - maxScopeFiles),
  };
}

function mayHoldNames(fileName: string): boolean {
  return (
    /\.(?:ya?ml|json|sql)$/i.test(fileName) && !/\.scenario\.ya?ml$/i.test(fileName) && !isSettings(fileName)
  );
}

/** Sorts placement rules and policies (JSON and SQL) before YAML files, so that the limit on files drops them last. */
function rulesFirst(one: string, other: string): number {
  const rank = (fileName: string) => (/\.ya?ml$/i.test(fileName) ? 1 : 0);
  return rank(one) - rank(other) || (one < other ? -1 : 1);
}
