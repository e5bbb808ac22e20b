import {
  type Disposable,
  type Memento,
  ViewColumn,
  type WebviewPanel,
  type WebviewPanelSerializer,
  window,
  workspace,
} from 'vscode';
import type { ChangePlan } from '../../server/src/protocol/requests';
import { readMessage, readState } from './messages';
import { revealSource } from './reveal-source';
import { showPage } from './show-page';
import { withTicks } from './ticks';

const viewType = 'regionwise.change';

/** The change plans that are open. A change takes hours, so a plan keeps its steps and its ticks until its tab is closed. */
export class ChangePanels implements WebviewPanelSerializer {
  constructor(private readonly kept: Memento) {}

  register(): Disposable {
    return window.registerWebviewPanelSerializer(viewType, this);
  }

  async open(plan: ChangePlan): Promise<void> {
    // From the report, a third column would leave all three too narrow.
    const viewColumn = window.activeTextEditor ? ViewColumn.Beside : ViewColumn.Active;
    const panel = window.createWebviewPanel(
      viewType,
      plan.title,
      { viewColumn, preserveFocus: true },
      { retainContextWhenHidden: true, enableFindWidget: true },
    );
    const key = `${viewType}:${globalThis.crypto.randomUUID()}`;
    this.adopt(panel, key, plan);
    await this.kept.update(key, plan);
  }

  async deserializeWebviewPanel(panel: WebviewPanel, state: unknown): Promise<void> {
    const key = readState(state)?.uri ?? '';
    const plan = this.kept.get<ChangePlan>(key);
    if (plan === undefined) panel.dispose();
    else this.adopt(panel, key, plan);
  }

  private adopt(panel: WebviewPanel, key: string, first: ChangePlan): void {
    let plan = first;
    panel.webview.options = { enableScripts: true, localResourceRoots: [] };
    panel.onDidDispose(() => this.kept.update(key, undefined));
    panel.webview.onDidReceiveMessage(async (value: unknown) => {
      const message = readMessage(value);
      if (message?.type === 'reveal') await revealSource(plan.files?.[message.path ?? ''], message);
      if (message?.type === 'markdown')
        await window.showTextDocument(
          await workspace.openTextDocument({ language: 'markdown', content: plan.markdown }),
          ViewColumn.One,
        );
      if (message?.type === 'ticks') {
        plan = withTicks(plan, message.ticks);
        await this.kept.update(key, plan);
      }
    });
    showPage(panel.webview, plan.html, key);
  }
}
