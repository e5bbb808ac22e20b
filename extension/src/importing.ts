/** Requests an import, and writes its files into an existing cluster. */

import { l10n, ProgressLocation, Uri, window } from 'vscode';
import {
  type ChangedFile,
  type ImportParams,
  type ImportResponse,
  importRequest,
} from '../../server/src/protocol/import';
import { applyChanges } from '../webview/acts/editor-host';
import type { ServerConnection } from './client';
import { escapeIcons, pickChoice } from './commands/pick';

type Imported = Exclude<ImportResponse, { readonly problem: string }>;

/** Sends `regionwise/import`, and asks the user for what the server cannot tell. Shows a problem instead of returning it. */
export async function requestImport(
  session: ServerConnection,
  params: ImportParams,
): Promise<Imported | undefined> {
  const answer = await window.withProgress(
    { location: ProgressLocation.Window, title: l10n.t('Importing') },
    () => session.request<ImportResponse | null>(importRequest, params),
  );
  if (answer !== null && 'files' in answer) return answer;
  if (answer?.asks === 'force') {
    const isSure = await window.showErrorMessage(answer.problem, l10n.t('Import anyway'));
    return isSure === undefined ? undefined : requestImport(session, { ...params, force: true });
  }
  if (answer?.asks === 'columns') {
    const picked = await window.showQuickPick(
      (answer.columns ?? []).map((name) => ({ label: escapeIcons(name), name })),
      {
        placeHolder: l10n.t('Which columns add up to the used space of all TiKV?'),
        canPickMany: true,
        ignoreFocusOut: true,
      },
    );
    const columns = picked?.map(({ name }) => name) ?? [];
    return columns.length > 0 ? requestImport(session, { ...params, columns }) : undefined;
  }
  if (answer?.asks !== 'dateOrder')
    return void window.showErrorMessage(
      answer?.problem ?? l10n.t('The import failed. The log of Regionwise has the cause.'),
    );
  const choice = await pickChoice(l10n.t('The dates can be read in two ways. Which comes first?'), [
    { dateOrder: 'dmy', label: l10n.t('The day'), detail: l10n.t('01/02 is 1 February') },
    { dateOrder: 'mdy', label: l10n.t('The month'), detail: l10n.t('01/02 is 2 January') },
  ] as const);
  return choice && requestImport(session, { ...params, dateOrder: choice.dateOrder });
}

/**
 * Changes all files beside `openUri` in one undoable edit, or none. Fails if a file has changed since the server read it.
 * With `clean`, a file in which the user had unsaved edits stays unsaved.
 */
export async function addToCluster(
  openUri: Uri,
  files: readonly ChangedFile[],
  saves: 'all' | 'clean',
): Promise<Uri | undefined> {
  const changes = files.map(({ name, text, before }) => {
    const end = { line: before?.split(/\r\n?|\n/).length ?? 0, character: 0 };
    return {
      uri: Uri.joinPath(openUri, '..', name).toString(),
      isNew: before === undefined,
      version: null,
      text: before,
      edits: [{ range: { start: { line: 0, character: 0 }, end }, newText: text }],
    };
  });
  if (changes.length === 0 || typeof (await applyChanges(changes, saves)) !== 'string') return openUri;
  return void window.showErrorMessage(
    l10n.t('A file of the cluster has changed or cannot be written. Import again.'),
  );
}
