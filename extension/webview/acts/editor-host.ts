/** This module applies the edit of a report's button in VS Code. */

import {
  commands as editorCommands,
  l10n,
  Range,
  Uri,
  ViewColumn,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode';
import {
  type ActionEdit,
  type ReportActionAnswer,
  reportActionRequest,
} from '../../../server/src/protocol/report-action';
import { commands } from '../../../server/src/protocol/requests';
import type { Session } from '../../src/client';
import { showChangePlan } from '../../src/commands/compareDeployed';
import { reopen } from '../../src/documents';
import type { ChangePanels } from '../change-panels';
import { type ActionHost, type FileChange, isMadeFor } from './actions';
import { AppliedEdit, type Changed } from './applied-edit';

export function editorHost(session: Session, changes: ChangePanels): ActionHost {
  let latest: AppliedEdit | undefined;
  return {
    request: async (params) => {
      await reopen(Uri.parse(params.uri));
      const answer = await session.request<ReportActionAnswer | null>(reportActionRequest, params);
      return answer ?? { message: l10n.t('The request failed. The log says why.') };
    },
    openForm: (uri, cluster, keys) =>
      void editorCommands.executeCommand(commands.sizeCluster, uri, keys, cluster),
    apply: async (files, words) => {
      const changed = await applyChanges(files, true);
      if (typeof changed === 'string') return changed;
      latest = new AppliedEdit(changed, words.notUndone);
      void offerUndo(changed, latest, words);
      return 'done';
    },
    showChangePlan: (params) => showChangePlan(session, changes, params, latest),
    show: (message) => void window.showInformationMessage(message),
  };
}

/** Applies all changes as one step, or none of them. With `savesUnseen`, also saves the files that no editor shows. */
export async function applyChanges(
  changes: readonly FileChange[],
  savesUnseen: boolean,
): Promise<Changed[] | 'outdated' | 'refused'> {
  const files = await Promise.all(
    changes.map(async (change) => {
      const uri = Uri.parse(change.uri);
      const old = change.isNew ? undefined : await workspace.openTextDocument(uri);
      return {
        ...change,
        uri,
        old,
        before: old?.getText(),
        isSaved: savesUnseen && old?.isDirty === false && !editorOf(uri),
      };
    }),
  );
  if (files.some((file) => file.old !== undefined && !isMadeFor(file, file.old))) return 'outdated';
  const edit = new WorkspaceEdit();
  for (const { uri, isNew, edits } of files) {
    const contents = new TextEncoder().encode(edits.map(({ newText }) => newText).join(''));
    if (isNew) edit.createFile(uri, { contents, overwrite: false });
    else for (const { range, newText } of edits) edit.replace(uri, toRange(range), newText);
  }
  if (!(await workspace.applyEdit(edit))) return 'refused';
  return Promise.all(
    files.map(async ({ uri, before, isSaved, edits: [first] }): Promise<Changed> => {
      const document = await workspace.openTextDocument(uri);
      if (first !== undefined) editorOf(uri)?.revealRange(toRange(first.range));
      if (isSaved) await document.save();
      return { uri, before, after: document.getText(), isSaved };
    }),
  );
}

/** Shows a notification with *Undo*, because the focus stays in the report, from which Ctrl+Z does not reach the files. */
async function offerUndo(
  changed: readonly Changed[],
  edit: AppliedEdit,
  words: ActionEdit['words'],
): Promise<void> {
  const unseen = changed.find(({ uri }) => editorOf(uri) === undefined);
  const text = [words.done, words.note].join(' ').trim();
  const chosen = await window.showInformationMessage(text, ...(unseen ? [words.open] : []), words.undo);
  if (unseen !== undefined && chosen === words.open)
    await window.showTextDocument(unseen.uri, { viewColumn: ViewColumn.One, preview: false });
  if (chosen === words.undo) await edit.undo();
}

function editorOf(uri: Uri) {
  return window.visibleTextEditors.find((editor) => editor.document.uri.toString() === uri.toString());
}

function toRange({ start, end }: FileChange['edits'][number]['range']): Range {
  return new Range(start.line, start.character, end.line, end.character);
}
