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
  /** The number of files in the folder that were skipped because of `scopeMost`. */
  readonly leftOut: number;
}

/** The maximum number of files that are read from a folder. */
export const scopeMost = 200;

/** The maximum length of a searched file. Longer files are generated, such as dumps. */
const charactersMost = 1024 * 1024;

/** Returns the scope of a document and its companion files, which is also the scope of its diagnostics. */
export function readScope(session: Session, document: OpenDocument): NameScope {
  const { documents } = session;
  const uriOf = (path: string) => (path === document.path ? document.uri : documents.uriAt(path));
  return { analysis: documents.read(document).analysis, uriOf, leftOut: 0 };
}

/**
 * Returns the scope of a rename: `readScope` plus all rules, policies and topologies in the folder, open or not. The
 * open texts are read after the last `await`, so that edits made from the scope match them.
 */
export async function folderScope(session: Session, document: OpenDocument): Promise<NameScope> {
  const { documents, folders } = session;
  const names = (await folders.namesBeside(document.uri)).filter(mayHoldNames).sort(rulesFirst);
  const uris = new Map<string, string>();
  const read: InputFile[] = [];
  for (const name of names.slice(0, scopeMost)) {
    const uri = resolveUri(document.uri, name);
    const path = resolvePath(document.path, name);
    if (uri === undefined || documents.at(path) !== undefined) continue;
    const file = await documents.fileAt(uri);
    if (file === undefined || file.text.length > charactersMost || !mayBeOurs(path, file.text)) continue;
    uris.set(path, uri);
    read.push({ ...file, path });
  }
  documents.read(document);
  const known = new Map(document.inputs.map((file) => [file.path, file]));
  const open = documents
    .all()
    .filter(({ path }) => !known.has(path) && sameFolder(path, document.path) && mayHoldNames(path));
  const others: InputFile[] = [
    ...open.map((other) => ({ path: other.path, text: other.getText() })),
    ...read.filter(({ path }) => !known.has(path)),
  ];
  const files = [...known.values(), ...others].sort((one, other) => (one.path < other.path ? -1 : 1));
  const scope = readScope(session, document);
  return {
    analysis: others.length === 0 ? scope.analysis : analyse(files, { language: 'en', withoutRules: true }),
    uriOf: (path) => scope.uriOf(path) ?? uris.get(path),
    leftOut: Math.max(0, names.length - scopeMost),
  };
}

function mayHoldNames(name: string): boolean {
  return /\.(?:ya?ml|json|sql)$/i.test(name) && !/\.scenario\.ya?ml$/i.test(name) && !isSettings(name);
}

function rulesFirst(one: string, other: string): number {
  const rank = (name: string) => (/\.ya?ml$/i.test(name) ? 1 : 0);
  return rank(one) - rank(other) || (one < other ? -1 : 1);
}
