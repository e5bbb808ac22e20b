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
import type { AppliedEdit } from './acts/applied-edit';
import { readMessage, readState } from './messages';
import { revealSource } from './reveal-source';
import { showPage } from './show-page';
import { withTicks } from './ticks';

const viewType = 'regionwise.change';

const undoButton = /<button[^>]* data-ask="undo".*?<\/button>/;

/** Manages the open change plans. A change takes hours, so a plan keeps its steps and checkboxes until its tab is closed. */
export class ChangePanels implements WebviewPanelSerializer {
  constructor(private readonly kept: Memento) {}

  register(): Disposable {
    return window.registerWebviewPanelSerializer(viewType, this);
  }

  /** Opens a change plan. If the plan follows `edit`, it closes when that edit is undone. */
  async open(plan: ChangePlan, edit?: AppliedEdit): Promise<void> {
    if (edit?.isUndone) return;
    // If the report is active, reuse its column, because three columns would be too narrow.
    const viewColumn = window.activeTextEditor ? ViewColumn.Beside : ViewColumn.Active;
    const panel = window.createWebviewPanel(
      viewType,
      plan.title,
      { viewColumn, preserveFocus: true },
      { retainContextWhenHidden: true, enableFindWidget: true },
    );
    const key = `${viewType}:${globalThis.crypto.randomUUID()}`;
    edit?.onUndone(() => panel.dispose());
    this.adopt(panel, key, plan, edit);
    await this.kept.update(key, plan);
  }

  async deserializeWebviewPanel(panel: WebviewPanel, state: unknown): Promise<void> {
    const key = readState(state)?.uri ?? '';
    const plan = this.kept.get<ChangePlan>(key);
    if (plan === undefined) panel.dispose();
    // Remove the *Undo* button, because the edit is no longer known after a restart.
    else this.adopt(panel, key, { ...plan, html: plan.html.replace(undoButton, '') });
  }

  private adopt(panel: WebviewPanel, key: string, first: ChangePlan, edit?: AppliedEdit): void {
    let plan = first;
    panel.webview.options = { enableScripts: true, localResourceRoots: [] };
    panel.onDidDispose(() => this.kept.update(key, undefined));
    panel.webview.onDidReceiveMessage(async (value: unknown) => {
      const message = readMessage(value);
      if (message?.type === 'reveal') await revealSource(plan.files?.[message.path ?? ''], message);
      if (message?.type === 'undo') await edit?.undo();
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
