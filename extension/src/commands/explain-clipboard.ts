import { env, l10n, ViewColumn, window } from 'vscode';
import { type WhyAnswer, type WhyPage, type WhyParams, whyRequest } from '../../../server/src/protocol/why';
import { showPage } from '../../webview/show-page';
import type { ServerConnection } from '../client';

export const explainClipboardCommand = 'regionwise.explainClipboard';

/** Runs *Explain Stores from Clipboard*. It writes no file. */
export async function explainClipboard(session: ServerConnection): Promise<void> {
  const params: WhyParams = { text: await env.clipboard.readText() };
  const answer =
    params.text.trim() === '' ? null : await session.request<WhyAnswer | null>(whyRequest, params);
  if (answer === null || 'problem' in answer) {
    const advice = l10n.t('Copy the output of pd-ctl store first.');
    void window.showWarningMessage(answer ? `${advice} ${answer.problem}` : advice);
    return;
  }
  showStores(answer);
}

/** Opens the page that explains a list of stores. */
export function showStores({ title, html }: WhyPage): void {
  const { webview } = window.createWebviewPanel('regionwise.why', title, ViewColumn.Active, {
    enableScripts: true,
    localResourceRoots: [],
  });
  showPage(webview, html, 'regionwise.why');
}
