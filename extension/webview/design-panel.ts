import { l10n, Uri, ViewColumn, window, workspace } from 'vscode';
import {
  type ChosenDesign,
  chosenDesign,
  type DesignAnswer,
  type DesignPage,
  type DesignParams,
  designRequest,
} from '../../server/src/protocol/design';
import type { ServerConnection } from '../src/client';
import { showErrorWithLogButton } from '../src/commands/error-messages';
import { reopen } from '../src/documents';
import { PageRequests } from './live/requests';
import { readMessage } from './messages';
import { showPage } from './show-page';

/**
 * Shows a page with a form for the wish and with the designs that meet the wish. A design is a proposed topology.
 * Returns the design that the user chooses, or undefined if the user closes the page.
 */
export async function chooseDesign(
  session: ServerConnection,
  wish: DesignParams,
): Promise<ChosenDesign | undefined> {
  const formPage = await session.request<DesignAnswer | null>(designRequest, {
    ...wish,
    inputs: {},
    onlyForm: true,
  });
  if (formPage === null) return showErrorWithLogButton(l10n.t('The search for designs could not start.'));
  if ('problem' in formPage) return void window.showErrorMessage(formPage.problem);
  const panel = window.createWebviewPanel('regionwise.design', formPage.title, ViewColumn.Active, {
    enableScripts: true,
    enableFindWidget: true,
    // Keep the page alive while it is hidden, because typed values exist only in the page.
    retainContextWhenHidden: true,
    localResourceRoots: [],
  });
  const stoppedProblem = {
    problem: l10n.t('The search was stopped. Press Enter in a field to search again.'),
  };
  const requests = new PageRequests<DesignPage>(
    async ({ inputs }, onPartial, signal) => {
      if (wish.uri !== undefined) await reopen(Uri.parse(wish.uri));
      return (
        (await session.requestInParts<DesignAnswer>(designRequest, { ...wish, inputs }, onPartial, signal)) ??
        stoppedProblem
      );
    },
    (update) => void panel.webview.postMessage(update),
  );
  // An edit of the plan file, `wish.uri`, makes the page search again.
  const editListener = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    if (document.uri.toString() === wish.uri && contentChanges.length > 0)
      void panel.webview.postMessage('refresh');
  });
  return new Promise((resolve) => {
    panel.onDidDispose(() => {
      requests.cancel();
      editListener.dispose();
      resolve(undefined);
    });
    panel.webview.onDidReceiveMessage((rawMessage: unknown) => {
      const message = readMessage(rawMessage);
      if (message?.type === 'inputs') void requests.answer(message);
      const chosen = message?.type === 'design' && chosenDesign(requests.current, message.index);
      if (!chosen) return;
      resolve(chosen);
      panel.dispose();
    });
    showPage(panel.webview, formPage.html, 'regionwise.design');
  });
}
