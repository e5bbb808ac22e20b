/** Creates files without writing over any. */
import { type TextDocument, Uri, WorkspaceEdit, workspace } from 'vscode';
import type { NewFile } from '../../server/src/protocol/requests';

/** The folder of a document of the workspace, else the workspace's first. */
export function folderOf(open: TextDocument | undefined): Uri | undefined {
  const inFolder = open !== undefined && workspace.getWorkspaceFolder(open.uri) !== undefined;
  return inFolder ? Uri.joinPath(open.uri, '..') : workspace.workspaceFolders?.[0]?.uri;
}

export async function exists(folder: Uri, path: string): Promise<boolean> {
  return workspace.fs.stat(Uri.joinPath(folder, path)).then(
    () => true,
    () => false,
  );
}

/** A new file in the folder; without one, or where its name was taken meanwhile, a document without a name. */
export async function createFile({ name, text }: NewFile, folder: Uri | undefined): Promise<TextDocument> {
  if (folder !== undefined) {
    const uri = Uri.joinPath(folder, name);
    const edit = new WorkspaceEdit();
    edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) });
    if (await workspace.applyEdit(edit)) return workspace.openTextDocument(uri);
  }
  return workspace.openTextDocument({ language: name.slice(name.lastIndexOf('.') + 1), content: text });
}
