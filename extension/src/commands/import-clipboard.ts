import { env, l10n, Range, Uri, WorkspaceEdit, window, workspace } from 'vscode';
import { withFreePaths } from '../../../server/src/protocol/design';
import {
  type ChangedFile,
  type ImportAnswer,
  type ImportParams,
  importRequest,
} from '../../../server/src/protocol/import';
import type { NewFile } from '../../../server/src/protocol/requests';
import type { ImportPanel } from '../../webview/import-panel';
import type { Session } from '../client';
import { uriArgument } from '../documents';
import { createFile, exists, folderOf } from '../new-files';

/**
 * Runs *Import from Clipboard*. If the copied output belongs to the cluster in the open file, it is added to that
 * cluster's files. Otherwise it goes into new files, and no existing file is overwritten. A page then lists what is
 * still missing.
 */
export async function importClipboard(
  session: Session,
  panel: ImportPanel,
  argument?: unknown,
): Promise<void> {
  const text = await env.clipboard.readText();
  if (text.trim() === '') {
    void window.showWarningMessage(l10n.t('The clipboard is empty. Copy the output of a command first.'));
    return;
  }
  const openUri = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  const params: ImportParams = { text, ...(openUri && { into: openUri.toString() }) };
  const answer = await session.request<ImportAnswer | null>(importRequest, params);
  if (answer === null || 'problem' in answer) {
    void window.showErrorMessage(
      answer?.problem ?? l10n.t('The import failed. The log of Regionwise has the cause.'),
    );
    return;
  }
  const isAddition = answer.isAddition === true && openUri !== undefined;
  const clusterUri = isAddition
    ? await addToCluster(openUri, answer.files)
    : await createCluster(answer.files, answer.name);
  if (clusterUri !== undefined) panel.show(answer.page, clusterUri);
}

/**
 * Writes the files of a new cluster. They go into a new folder named after the cluster, unless that name is taken.
 * Returns the URI of the main file, which is the first of `newFiles`.
 */
async function createCluster(newFiles: readonly NewFile[], name = ''): Promise<Uri | undefined> {
  const folder = folderOf(window.activeTextEditor?.document);
  // A new plan must not be placed beside an unrelated topology or `state` folder, because they would be read
  // together.
  const isTaken = async (path: string) =>
    folder !== undefined &&
    ((await exists(folder, path)) ||
      (path === 'topology.plan.yaml' &&
        ((await exists(folder, 'topology.yaml')) || (await exists(folder, 'state')))));
  const hasOwnFolder = folder !== undefined && /^\w[\w.-]*$/.test(name) && !(await exists(folder, name));
  const files = hasOwnFolder
    ? newFiles.map((file) => ({ ...file, name: `${name}/${file.name}` }))
    : await withFreePaths(newFiles, isTaken);
  let mainFileUri: Uri | undefined;
  // Create the main file last, so that its neighbours already exist and it ends up as the active editor.
  for (const file of [...files].reverse()) {
    const document = await createFile(file, folder);
    if (document.isUntitled || file.name.endsWith('.yaml'))
      await window.showTextDocument(document, { preview: false });
    mainFileUri = document.uri;
  }
  return mainFileUri;
}

/**
 * Changes the files beside `openUri` in one undoable edit, and saves each file unless the user had unsaved edits in it.
 * Fails if a file has changed since the server read it.
 */
async function addToCluster(openUri: Uri, files: readonly ChangedFile[]): Promise<Uri | undefined> {
  const edit = new WorkspaceEdit();
  const toSave = [];
  for (const { name, text, before } of files) {
    const uri = Uri.joinPath(openUri, '..', name);
    if (before === undefined) {
      edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) });
      continue;
    }
    const document = await workspace.openTextDocument(uri);
    if (document.getText() !== before) return showWriteError();
    edit.replace(uri, new Range(0, 0, document.lineCount, 0), text);
    if (!document.isDirty) toSave.push(document);
  }
  if (files.length > 0 && !(await workspace.applyEdit(edit))) return showWriteError();
  for (const document of toSave) await document.save();
  return openUri;
}

function showWriteError(): undefined {
  void window.showErrorMessage(
    l10n.t('A file of the cluster has changed or cannot be written. Import again.'),
  );
  return undefined;
}
