/** Creates files without overwriting any. */
import { type TextDocument, Uri, WorkspaceEdit, workspace } from 'vscode';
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
