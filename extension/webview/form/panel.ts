import {
  type Disposable,
  l10n,
  type Memento,
  Uri,
  ViewColumn,
  type WebviewPanel,
  type WebviewPanelSerializer,
  window,
  workspace,
} from 'vscode';
import { type PlanFormAnswer, planFormRequest } from '../../../server/src/protocol/plan-form';
import type { Session } from '../../src/client';
import { isOurs, reopen } from '../../src/documents';
import { applyChanges } from '../acts/editor-host';
import { readMessage, readState } from '../messages';
import { showPage } from '../show-page';
import { FormHost, type Inputs } from './host';

const viewType = 'regionwise.form';

const options = { enableScripts: true, localResourceRoots: [] };

interface OpenForm {
  /** The topology's URI and the cluster's id, as JSON. The page saves it in its state, for a reload. */
  readonly subject: string;
  readonly topology: Uri;
  readonly host: FormHost;
  panel: WebviewPanel | undefined;
}

/** Shows the form of *Size this cluster…* beside the editor. Only one form is open at a time. */
export class FormPanel implements WebviewPanelSerializer {
  private form: OpenForm | undefined;

  constructor(
    private readonly session: Session,
    private readonly kept: Memento,
  ) {}

  /** Registers the serializer with which VS Code restores the form after a reload. */
  register(): Disposable {
    return window.registerWebviewPanelSerializer(viewType, this);
  }

  /** The topology of the form, or undefined if the form does not have the focus. */
  get activeCluster(): Uri | undefined {
    return this.form?.panel?.active ? this.form.topology : undefined;
  }

  /** Opens the form of a topology. `keys` is one plan key or a list of them, and selects the fields to focus. */
  async open(topology: Uri, keys: unknown, cluster: unknown): Promise<void> {
    const subject = JSON.stringify([topology.toString(), ...(typeof cluster === 'string' ? [cluster] : [])]);
    if (this.form?.subject !== subject) this.form?.panel?.dispose();
    if (this.form?.subject !== subject) this.form = this.start(subject);
    const { host, panel } = this.form;
    panel?.reveal();
    const problem = await host.show([keys].flat().filter((key) => typeof key === 'string'));
    if (problem !== undefined) void window.showInformationMessage(problem);
  }

  async deserializeWebviewPanel(panel: WebviewPanel, state: unknown): Promise<void> {
    const subject = readState(state)?.uri;
    if (subject === undefined || this.form !== undefined) return void panel.dispose();
    panel.webview.options = options;
    this.form = this.start(subject);
    this.adopt(this.form, panel);
    if ((await this.form.host.show()) !== undefined) panel.dispose();
  }

  private start(subject: string): OpenForm {
    const [uri = '', cluster]: string[] = JSON.parse(subject);
    const topology = Uri.parse(uri);
    // A lens names no cluster and a chip does, so the unwritten inputs are stored by topology.
    const key = `${viewType}:${uri}`;
    const host: FormHost = new FormHost(
      {
        request: async (params) => {
          await reopen(topology);
          const asked = { ...params, uri, cluster };
          const answer = await this.session.request<PlanFormAnswer | null>(planFormRequest, asked);
          return answer ?? { message: l10n.t('The request failed. The log says why.') };
        },
        apply: async (changes) => {
          const changed = await applyChanges(changes, false);
          return typeof changed === 'string' ? changed : 'done';
        },
        load: ({ title, html }) => {
          if (this.form !== form) return;
          // If the report is active, reuse its column, because three columns would be too narrow.
          const column = window.activeTextEditor ? ViewColumn.Beside : ViewColumn.Active;
          const own = { ...options, retainContextWhenHidden: true };
          const panel =
            form.panel ?? this.adopt(form, window.createWebviewPanel(viewType, title, column, own));
          showPage(panel.webview, html, subject);
        },
        post: (update) => void form.panel?.webview.postMessage(update),
        keep: (inputs) => void this.kept.update(key, Object.keys(inputs).length === 0 ? undefined : inputs),
        save: async (plan) => {
          const document = await workspace.openTextDocument(Uri.parse(plan));
          return !document.isDirty || document.save();
        },
        close: () => form.panel?.dispose(),
      },
      this.kept.get<Inputs>(key, {}),
    );
    const form: OpenForm = { subject, topology, host, panel: undefined };
    return form;
  }

  private adopt(form: OpenForm, panel: WebviewPanel): WebviewPanel {
    const { host } = form;
    form.panel = panel;
    panel.webview.onDidReceiveMessage((value: unknown) => {
      const message = readMessage(value);
      if (message !== undefined) host.hear(message);
    });
    const edits = workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && isOurs(document)) host.refreshSoon();
    });
    panel.onDidDispose(() => {
      edits.dispose();
      form.panel = undefined;
      if (this.form === form) this.form = undefined;
      void host.flush();
    });
    return panel;
  }
}
