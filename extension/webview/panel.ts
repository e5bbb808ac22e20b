import {
  CancellationTokenSource,
  type Disposable,
  commands as editorCommands,
  l10n,
  type TextDocument,
  Uri,
  ViewColumn,
  type WebviewPanel,
  type WebviewPanelSerializer,
  window,
  workspace,
} from 'vscode';
import { commands, type Shown, settingsSection } from '../../server/src/protocol/requests';
import type { Session } from '../src/client';
import { topologyOf } from '../src/commands/topologyFinder';
import { detectIn } from '../src/detect-in';
import { isOurs, reopen } from '../src/documents';
import type { Outcomes } from '../src/outcomes';
import { saveScenario } from '../src/save-scenario';
import { Actions } from './acts/actions';
import { editorHost } from './acts/editor-host';
import type { ChangePanels } from './change-panels';
import { type Answer, type ReportEditor, ReportHost, type Showing } from './host';
import { type PageMessage, type PageUpdate, type ReportUpdate, readMessage, readState } from './messages';
import { messagePage } from './page';
import { revealSource } from './reveal-source';
import { showPage } from './show-page';

export const reportViewType = 'regionwise.report';

/** The retries for finding a topology. The server may not yet have read the topology of a newly opened plan or scenario. */
const [retriesMost, retryMs] = [10, 500];

const options = { enableScripts: true, localResourceRoots: [] };

/** Shows the report beside the editor. Like the Markdown preview, there is only one, and it follows the active file. */
export class ReportPanel implements WebviewPanelSerializer, ReportEditor {
  private readonly host: ReportHost;
  private panel: WebviewPanel | undefined;
  /** The number of switches to a cluster so far, so that a slow switch does not override a later one. */
  private turns = 0;

  constructor(
    private readonly extensionUri: Uri,
    private readonly session: Session,
    private readonly outcomes: Outcomes,
    changes: ChangePanels,
  ) {
    this.host = new ReportHost(this, new Actions(editorHost(session, changes)));
  }

  /** Registers the serializer with which VS Code restores the panel after a restart. */
  register(): Disposable {
    return window.registerWebviewPanelSerializer(reportViewType, this);
  }

  /**
   * Shows the report of a topology. If no run is given, a simulated failure is kept, but a simulated scenario is
   * cleared.
   */
  async open(uri: Uri, showing: Showing): Promise<void> {
    const isScenario = showing.shown === undefined && this.outcomes.failureOf(uri)?.scenario !== undefined;
    if (isScenario) this.outcomes.clear(uri);
    const beside = { viewColumn: ViewColumn.Beside, preserveFocus: true };
    // Keep the page alive while it is hidden, because typed values exist only in the page.
    const kept = { ...options, retainContextWhenHidden: true };
    if (this.panel) this.panel.reveal(undefined, true);
    else this.adopt(window.createWebviewPanel(reportViewType, l10n.t('Report'), beside, kept));
    await this.turnTo(uri, { ...showing, tab: showing.tab ?? (isScenario ? 'overview' : undefined) });
  }

  /** Clears the simulation of a topology, from its lines and from its report. */
  async clear(uri: Uri): Promise<void> {
    if (this.host.uri === uri.toString()) await this.host.simulate(undefined);
    else this.outcomes.clear(uri);
  }

  /** The topology of the report, or undefined if the report does not have the focus. */
  get activeCluster(): Uri | undefined {
    return this.panel?.active ? this.uri : undefined;
  }

  /** Returns true if the report simulates the topology's failure again whenever the text changes. */
  follows(uri: Uri): boolean {
    return this.host.uri === uri.toString() && this.host.shown !== undefined && this.isVisible();
  }

  async deserializeWebviewPanel(panel: WebviewPanel, state: unknown): Promise<void> {
    const known = readState(state);
    if (known === undefined || this.panel !== undefined) return void panel.dispose();
    panel.webview.options = options;
    this.adopt(panel);
    await this.host.show(known.uri, { shown: known.played });
  }

  /** Schedules a refresh if the server has analysed the report's document again. */
  analysed(uri: string): void {
    if (this.panel !== undefined && uri === this.host.uri) this.host.refreshSoon();
  }

  dispose(): void {
    this.panel?.dispose();
  }

  async request<Answer>(method: string, params: { uri: string }, signal: AbortSignal): Promise<Answer> {
    const source = new CancellationTokenSource();
    signal.addEventListener('abort', () => source.cancel());
    await reopen(Uri.parse(params.uri));
    signal.throwIfAborted();
    return this.session.request(method, params, source.token);
  }

  load(html: string): void {
    if (this.panel !== undefined) showPage(this.panel.webview, html, this.host.uri);
  }

  post(update: ReportUpdate | PageUpdate): void {
    void this.panel?.webview.postMessage(update);
  }

  explain(error?: unknown): string {
    if (error !== undefined) this.session.output.error(error instanceof Error ? error : String(error));
    const reason =
      error instanceof Error ? error.message : String(error ?? l10n.t('no cluster was found in it.'));
    return l10n.t('There is no report of {0}: {1}', workspace.asRelativePath(this.uri), reason);
  }

  showNothing(sentence: string): void {
    if (this.panel !== undefined) this.panel.title = l10n.t('Report');
    this.load(messagePage(sentence));
  }

  draw(shown: Shown | undefined, answer?: Answer): void {
    if (this.panel && answer) this.panel.title = answer.title;
    if (shown === undefined) this.outcomes.clear(this.uri);
    else this.outcomes.draw(this.uri, shown, answer?.lines ?? [], answer?.caption);
  }

  hear(message: PageMessage): void {
    const { uri, host } = this;
    const { compared: _, ...run } = host.shown ?? {};
    if (message.type === 'reveal') void revealSource(host.uriOf(message.path), message);
    if (message.type === 'another') void editorCommands.executeCommand(commands.simulateFailure, uri);
    if (message.type === 'scenarios') void editorCommands.executeCommand(commands.playScenario, uri);
    if (message.type === 'compare')
      void editorCommands.executeCommand(commands.playScenario, uri, host.shown);
    if (message.type === 'save') void saveScenario(this.session, uri, run);
  }

  isVisible(): boolean {
    return this.panel?.visible === true;
  }

  private get uri(): Uri {
    return Uri.parse(this.host.uri);
  }

  private adopt(panel: WebviewPanel): void {
    const { host } = this;
    this.panel = panel;
    panel.iconPath = Uri.joinPath(this.extensionUri, 'extension/icons/regionwise.png');
    const subscriptions = [
      panel.webview.onDidReceiveMessage((value: unknown) => {
        const message = readMessage(value);
        if (message !== undefined) host.hear(message);
      }),
      panel.onDidChangeViewState(() => host.catchUp()),
      // Ignore errors, because the session has already logged why the server did not answer.
      window.onDidChangeActiveTextEditor((editor) => this.follow(editor?.document).catch(() => undefined)),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length === 0) return;
        if (this.isSource(document)) host.edited();
        // An edited file in the same folder may become a part of the cluster.
        else if (isOurs(document) && folderOf(document.uri) === folderOf(this.uri)) host.refreshSoon();
      }),
      workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(settingsSection, this.uri)) host.refreshSoon();
      }),
    ];
    panel.onDidDispose(() => {
      this.panel = undefined;
      this.turns += 1;
      host.leave();
      for (const subscription of subscriptions) subscription.dispose();
    });
  }

  /** Switches the report to a document's cluster. A file of the same cluster, or of no cluster, changes nothing. */
  private async follow(document: TextDocument | undefined): Promise<void> {
    if (document === undefined) return;
    const turn = ++this.turns;
    // The report of a scale-out file reads its base too, but the base has a report of its own.
    if (this.isSource(document) && detectIn(document) !== 'tiup') return;
    let topology = await topologyOf(this.session, document);
    const hasOne = ['plan', 'scenario'].includes(detectIn(document));
    for (let retry = 0; hasOne && topology === undefined && retry < retriesMost; retry++) {
      await new Promise((resolve) => setTimeout(resolve, retryMs));
      if (turn !== this.turns) return;
      topology = await topologyOf(this.session, document);
    }
    if (topology !== undefined && turn === this.turns && topology.toString() !== this.host.uri)
      await this.turnTo(topology, {});
  }

  /** Shows the report of a topology with the failure that is drawn on its lines, so that the two agree. */
  private turnTo(uri: Uri, { shown, tab, answer }: Showing): Promise<void> {
    this.turns += 1;
    return this.host.show(uri.toString(), {
      shown: shown ?? this.outcomes.failureOf(uri),
      tab: tab ?? (shown && 'failures'),
      answer,
    });
  }

  private isSource({ uri }: TextDocument): boolean {
    const { page, shown } = this.host;
    const sources = [this.host.uri, shown?.scenario, shown?.compared?.scenario, ...(page?.sources ?? [])];
    return sources.some((one) => one !== undefined && Uri.parse(one).toString() === uri.toString());
  }
}

function folderOf({ scheme, authority, path }: Uri): string {
  return `${scheme}:${authority}${path.slice(0, path.lastIndexOf('/') + 1)}`;
}
