import { ViewColumn, window } from 'vscode';
import type { DesignPage } from '../../server/src/protocol/design';
import type { NewFile } from '../../server/src/protocol/requests';
import { readMessage } from './messages';
import { showPage } from './show-page';

/** Shows the designs until one is chosen, and gives its files. Nothing where the reader closes the page. */
export function chooseDesign({ title, html, designs }: DesignPage): Promise<readonly NewFile[] | undefined> {
  const panel = window.createWebviewPanel('regionwise.design', title, ViewColumn.Active, {
    enableScripts: true,
    enableFindWidget: true,
    localResourceRoots: [],
  });
  return new Promise((resolve) => {
    panel.onDidDispose(() => resolve(undefined));
    panel.webview.onDidReceiveMessage((value: unknown) => {
      const message = readMessage(value);
      const chosen = message?.type === 'design' ? designs[message.index] : undefined;
      if (chosen === undefined) return;
      resolve(chosen.files);
      panel.dispose();
    });
    showPage(panel.webview, html, 'regionwise.design');
  });
}
