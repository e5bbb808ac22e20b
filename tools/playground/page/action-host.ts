/** How the playground asks the questions of an action and applies its edit. */

import type { LSPClient } from '@codemirror/lsp-client';
import type { ActionHost, FileChange } from '../../../extension/webview/acts/actions';
import {
  type ActionEdit,
  type ReportActionAnswer,
  type ReportActionParams,
  reportActionRequest,
} from '../../../server/src/protocol/report-action';
import type { ChangeDialog } from './change-dialog';
import { byId } from './document';
import type { Editors } from './editors';
import type { QuestionDialog } from './question-dialog';

export function actionHost(
  client: LSPClient,
  editors: Editors,
  dialog: QuestionDialog,
  change: ChangeDialog,
  failed: () => string,
): ActionHost {
  return {
    request: async (params) => {
      client.sync();
      const answer = await client.request<ReportActionParams, ReportActionAnswer | null>(
        reportActionRequest,
        params,
      );
      return answer ?? { message: failed() };
    },
    askAll: (next) => dialog.askAll(next),
    apply: async (changes, words) => {
      client.sync();
      const isCurrent = ({ uri, version }: FileChange) =>
        (client.workspace.getFile(uri)?.version ?? null) === version;
      if (!changes.every(isCurrent)) return 'outdated';
      apply(editors, changes, words);
      return 'done';
    },
    show: showNotice,
    showChangePlan: (params) => change.show(params),
  };
}

function apply(editors: Editors, changes: readonly FileChange[], words: ActionEdit['words']): void {
  const files = changes.map(({ uri, edits }) => {
    const before = editors.textOf(uri);
    editors.edit(uri, edits);
    return { uri, before };
  });
  // The next edit takes the notice away, so Undo never drops what was typed since.
  showNotice([words.done, words.note].join(' ').trim(), {
    label: words.undo,
    run: () => {
      for (const { uri, before } of files) editors.restore(uri, before);
    },
  });
}

/** Shows a line above the report, with a button or without. An empty text takes it away. */
export function showNotice(
  text: string,
  button?: { readonly label: string; readonly run: () => void },
): void {
  const notice = byId('notice');
  notice.textContent = text;
  if (button === undefined) return;
  const { label: textContent, run: onclick } = button;
  notice.append(Object.assign(document.createElement('button'), { type: 'button', textContent, onclick }));
}
