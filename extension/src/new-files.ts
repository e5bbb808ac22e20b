/** Creates files without overwriting any. */
import {
  Position,
  Selection,
  type TextDocument,
  Uri,
  ViewColumn,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode';
import type { NewFile } from '../../server/src/protocol/requests';

/** Returns the document's folder if the document is in the workspace, or else the first workspace folder. */
export function folderOf(document: TextDocument | undefined): Uri | undefined {
  const isInWorkspace = document !== undefined && workspace.getWorkspaceFolder(document.uri) !== undefined;
  return isInWorkspace ? Uri.joinPath(document.uri, '..') : workspace.workspaceFolders?.[0]?.uri;
}

export async function exists(folder: Uri, path: string): Promise<boolean> {
  return workspace.fs.stat(Uri.joinPath(folder, path)).then(
    () => true,
    () => false,
  );
}

/** Creates a file in the folder. Without a folder, or if the name is taken, opens an untitled document instead. */
export async function createFile({ name, text }: NewFile, folder: Uri | undefined): Promise<TextDocument> {
  if (folder !== undefined) {
    const uri = Uri.joinPath(folder, name);
    const edit = new WorkspaceEdit();
    edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) });
    if (await workspace.applyEdit(edit)) return workspace.openTextDocument(uri);
  }
  return workspace.openTextDocument({ language: name.slice(name.lastIndexOf('.') + 1), content: text });
}

/** Opens a YAML file that *Save* puts beside a document. If its name is taken there, *Save* asks for one. */
export async function openUnsaved({ name, text }: NewFile, beside: Uri): Promise<void> {
  const folder = Uri.joinPath(beside, '..');
  const uri = Uri.joinPath(folder, name).with({ scheme: 'untitled' });
  const isOpen = workspace.textDocuments.some(
    (one) => one.isUntitled && one.uri.path === uri.path && one.getText() !== '',
  );
  const isFree = beside.scheme === 'file' && !isOpen && !(await exists(folder, name));
  const document = await (isFree
    ? workspace.openTextDocument(uri)
    : workspace.openTextDocument({ language: 'yaml' }));
  const editor = await window.showTextDocument(document, { viewColumn: ViewColumn.One, preview: false });
  const start = new Position(0, 0);
  await editor.edit((edit) => edit.insert(start, text));
  editor.selection = new Selection(start, start);
  editor.revealRange(editor.selection);
}
