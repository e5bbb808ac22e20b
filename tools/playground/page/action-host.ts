/** How the playground applies the edit of an action. */

import type { LSPClient } from '@codemirror/lsp-client';
import type { ActionFileChange, ActionHost } from '../../../extension/webview/acts/actions';
import {
  type ActionEdit,
  type ReportActionAnswer,
  type ReportActionParams,
  reportActionRequest,
} from '../../../server/src/protocol/report-action';
import type { ChangeDialog } from './change-dialog';
import { byId } from './document';
import type { Editors } from './editors';

export function actionHost(
  client: LSPClient,
  editors: Editors,
  openForm: ActionHost['openForm'],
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
    openForm,
    apply: async (changes, words) => {
      if (!areCurrent(client, changes)) return 'outdated';
      apply(editors, changes, words);
      return 'done';
    },
    show: showNotice,
    savePage: async ({ name, text }) =>
      download(name, text, name.endsWith('.md') ? 'text/markdown' : 'text/html'),
    openFile: async ({ name, text }) => download(name, text, 'application/yaml'),
    showChangePlan: (params) => change.show(params),
  };
}

function download(name: string, text: string, type: string): void {
  const href = URL.createObjectURL(new Blob([text], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** Tells whether all files still have the texts that the changes were made for. */
export function areCurrent(client: LSPClient, changes: readonly ActionFileChange[]): boolean {
  client.sync();
  return changes.every(({ uri, version }) => (client.workspace.getFile(uri)?.version ?? null) === version);
}

function apply(editors: Editors, changes: readonly ActionFileChange[], words: ActionEdit['words']): void {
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
