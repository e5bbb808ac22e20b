import { l10n, Uri, ViewColumn, window, workspace } from 'vscode';
import {
  type ChosenDesign,
  chosenDesign,
  type DesignAnswer,
  type DesignPage,
  type DesignParams,
  designRequest,
} from '../../server/src/protocol/design';
import type { Session } from '../src/client';
import { offerLog } from '../src/commands/errorMessages';
import { reopen } from '../src/documents';
import { PageRequests } from './live/requests';
import { readMessage } from './messages';
import { showPage } from './show-page';

/** Shows the form and its designs until the user chooses a design. Returns undefined if the user closes the page. */
export async function chooseDesign(session: Session, wish: DesignParams): Promise<ChosenDesign | undefined> {
  const form = await session.request<DesignAnswer | null>(designRequest, {
    ...wish,
    inputs: {},
    onlyForm: true,
  });
  if (form === null) return offerLog(l10n.t('The search for designs could not start.'));
  if ('problem' in form) return void window.showErrorMessage(form.problem);
  const panel = window.createWebviewPanel('regionwise.design', form.title, ViewColumn.Active, {
    enableScripts: true,
    enableFindWidget: true,
    // Keep the page alive while it is hidden, because typed values exist only in the page.
    retainContextWhenHidden: true,
    localResourceRoots: [],
  });
  const stopped = { problem: l10n.t('The search was stopped. Press Enter in a field to search again.') };
  const requests = new PageRequests<DesignPage>(
    async ({ inputs }, onPartial, signal) => {
      if (wish.uri !== undefined) await reopen(Uri.parse(wish.uri));
      return (
        (await session.requestInParts<DesignAnswer>(designRequest, { ...wish, inputs }, onPartial, signal)) ??
        stopped
      );
    },
    (update) => void panel.webview.postMessage(update),
  );
  const edits = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    if (document.uri.toString() === wish.uri && contentChanges.length > 0)
      void panel.webview.postMessage('refresh');
  });
  return new Promise((resolve) => {
    panel.onDidDispose(() => {
      requests.cancel();
      edits.dispose();
      resolve(undefined);
    });
    panel.webview.onDidReceiveMessage((value: unknown) => {
      const message = readMessage(value);
      if (message?.type === 'inputs') void requests.answer(message);
      const chosen = message?.type === 'design' && chosenDesign(requests.current, message.index);
      if (!chosen) return;
      resolve(chosen);
      panel.dispose();
    });
    showPage(panel.webview, form.html, 'regionwise.design');
  });
}
