/** This module converts the core's file changes into LSP workspace edits. */

import type { CreateFile, TextEdit, WorkspaceEdit } from 'vscode-languageserver';
import { type FileChange, LineIndex, translate } from '#core/base';
import { writtenPath } from '#core/input';
import { showMessage } from '../commands/show-message';
import { toRange } from '../convert';
import { messages } from '../messages';
import { knownTextAt, planUriAt, uriBeside } from '../requests/new-plan';
import { type Session, sessionLanguage } from '../session';

type Operation = CreateFile | { textDocument: { uri: string; version: number | null }; edits: TextEdit[] };

/** Returns the edits of one file with positions in its text before the change. */
export function textEditsOf({ before, edits }: FileChange): TextEdit[] {
  const lines = new LineIndex(before);
  return edits.map(({ at, newText }) => ({ range: toRange(at, lines), newText }));
}

/**
 * Returns the changes as versioned document edits, with an operation that creates each missing file.
 * Returns undefined if a file has no URI, such as the plan of an untitled document. `uriOf` supplies the
 * URIs of files that the session does not know.
 */
export function documentChangesOf(
  session: Session,
  changes: readonly FileChange[],
  uriOf?: (path: string) => string | undefined,
): Operation[] | undefined {
  const operations: Operation[] = [];
  for (const change of changes) {
    const { path, before } = change;
    const uri =
      uriOf?.(path) ?? session.documents.uriAt(path) ?? planUriAt(session, path) ?? uriBeside(session, path);
    // What an overlay renders is no file.
    if (uri === undefined || writtenPath(path) !== path) return undefined;
    if (before === '' && knownTextAt(session, path) === undefined) operations.push(createFileOperation(uri));
    const version = session.documents.get(uri)?.version ?? null;
    operations.push({ textDocument: { uri, version }, edits: textEditsOf(change) });
  }
  return operations;
}

/** Returns the changes as a workspace edit in a form that the client supports, or undefined if there is no such form. */
export function toWorkspaceEdit(
  session: Session,
  changes: readonly FileChange[],
  uriOf?: (path: string) => string | undefined,
): WorkspaceEdit | undefined {
  const { createsFiles, hasVersionedEdits } = session.client;
  const documentChanges = documentChangesOf(session, changes, uriOf);
  if (documentChanges === undefined) return undefined;
  const documentEdits = documentChanges.filter((one) => 'edits' in one);
  // A client may stop at the first operation that fails. Files are created first, so that nothing is edited then.
  const creations = documentChanges.filter((one) => 'kind' in one);
  if (creations.length > 0)
    return createsFiles ? { documentChanges: [...creations, ...documentEdits] } : undefined;
  if (hasVersionedEdits) return { documentChanges };
  return {
    changes: Object.fromEntries(documentEdits.map(({ textDocument, edits }) => [textDocument.uri, edits])),
  };
}

/** Asks the client to make the changes, and returns whether it did. */
export async function applyChanges(session: Session, changes: readonly FileChange[]): Promise<boolean> {
  const edit = toWorkspaceEdit(session, changes);
  return edit !== undefined && applyEdit(session, edit);
}

/** Sends `workspace/applyEdit`, and returns whether the client made the edit. Tells the user if the client never does. */
export async function applyEdit(session: Session, edit: WorkspaceEdit): Promise<boolean> {
  if (session.client.appliesEdits) return (await session.connection.workspace.applyEdit(edit)).applied;
  showMessage(session, 'error', translate(messages.appliesNoEdits, sessionLanguage(session)));
  return false;
}

/** Asks the client to create a file, and returns whether it did. An existing file is never overwritten. */
export async function createFile(session: Session, uri: string, newText: string): Promise<boolean> {
  const start = { line: 0, character: 0 };
  const content = {
    textDocument: { uri, version: null },
    edits: [{ range: { start, end: start }, newText }],
  };
  return (
    session.client.createsFiles &&
    applyEdit(session, { documentChanges: [createFileOperation(uri), content] })
  );
}

/** Returns the operation that creates a file. The client refuses the whole edit if the file exists. */
export function createFileOperation(uri: string): CreateFile {
  return { kind: 'create', uri, options: { overwrite: false, ignoreIfExists: false } };
}
