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
 * Runs *Import from Clipboard*, which adds the copied output to the open imported cluster. Output from another
 * cluster goes into new files, and never overwrites any. A page then lists what is still missing.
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
  const open = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  const params: ImportParams = { text, ...(open && { into: open.toString() }) };
  const answer = await session.request<ImportAnswer | null>(importRequest, params);
  if (answer === null || 'problem' in answer) {
    void window.showErrorMessage(
      answer?.problem ?? l10n.t('The import failed. The log of Regionwise has the cause.'),
    );
    return;
  }
  const isAddition = answer.isAddition === true && open !== undefined;
  const cluster = isAddition ? await addTo(open, answer.files) : await create(answer.files, answer.name);
  if (cluster !== undefined) panel.show(answer.page, cluster);
}

/** Writes the files of a new cluster, into a folder with the cluster's name if that is free. Returns the main file. */
async function create(given: readonly NewFile[], name = ''): Promise<Uri | undefined> {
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
    ? given.map((file) => ({ ...file, name: `${name}/${file.name}` }))
    : await withFreePaths(given, isTaken);
  let first: Uri | undefined;
  // Create the first file last, so that its companion files already exist and it ends up as the active editor.
  for (const file of [...files].reverse()) {
    const document = await createFile(file, folder);
    if (document.isUntitled || file.name.endsWith('.yaml'))
      await window.showTextDocument(document, { preview: false });
    first = document.uri;
  }
  return first;
}

/** Changes the files beside `open` in one undoable edit. A file that had unsaved edits is not saved. */
async function addTo(open: Uri, files: readonly ChangedFile[]): Promise<Uri | undefined> {
  const edit = new WorkspaceEdit();
  const toSave = [];
  for (const { name, text, before } of files) {
    const uri = Uri.joinPath(open, '..', name);
    if (before === undefined) {
      edit.createFile(uri, { overwrite: false, contents: new TextEncoder().encode(text) });
      continue;
    }
    const document = await workspace.openTextDocument(uri);
    if (document.getText() !== before) return refuse();
    edit.replace(uri, new Range(0, 0, document.lineCount, 0), text);
    if (!document.isDirty) toSave.push(document);
  }
  if (files.length > 0 && !(await workspace.applyEdit(edit))) return refuse();
  for (const document of toSave) await document.save();
  return open;
}

function refuse(): undefined {
  void window.showErrorMessage(
    l10n.t('A file of the cluster has changed or cannot be written. Import again.'),
  );
  return undefined;
}
