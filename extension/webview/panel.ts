import {
  CancellationTokenSource,
  type Disposable,
  commands as editorCommands,
  l10n,
  Uri,
  ViewColumn,
  type WebviewPanel,
  type WebviewPanelSerializer,
  window,
  workspace,
} from 'vscode';
import {
  commands,
  type ReportAnswer,
  type ReportParams,
  type ReportTab,
  reportRequest,
  type Shown,
  type SimulateAnswer,
  type SimulateParams,
  settingsSection,
  simulateRequest,
} from '../../server/src/protocol/requests';
import type { Session } from '../src/client';
import type { Outcomes } from '../src/outcomes';
import { saveScenario } from '../src/save-scenario';
import { Actions } from './acts/actions';
import { editorHost } from './acts/editor-host';
import { runAfter } from './drawing/down';
import { type PageMessage, readMessage, readState } from './messages';
import { messagePage } from './page';
import { revealSource } from './reveal-source';
import { showPage } from './show-page';

export const reportViewType = 'regionwise.report';

/** A report is drawn anew when the typing pauses, not at every key. */
const settleMs = 400;

/** How long the status bar says why a failure cannot be played any more. */
const problemMs = 10_000;

/** The reports that are open: one panel for each topology. */
export class ReportPanels implements WebviewPanelSerializer {
  private readonly panels = new Map<string, ReportPanel>();

  constructor(
    private readonly extensionUri: Uri,
    private readonly session: Session,
    private readonly outcomes: Outcomes,
  ) {}

  /** Lets the editor bring back the panels that were open when it was closed. */
  register(): Disposable {
    return window.registerWebviewPanelSerializer(reportViewType, this);
  }

  /**
   * Shows the report of a document beside it, or brings forward the one that is there. `played`: with that failure in it, from now on.
   * `tab`: the one to turn to; without it, the report stays where it is. Without `played` it is about the topology: a scenario
   * that was simulated before is cleared.
   */
  async open(uri: Uri, played?: Playing, tab?: ReportTab): Promise<void> {
    const existing = this.panels.get(uri.toString());
    if (played === undefined && isScenario(this.outcomes.failureOf(uri))) this.outcomes.clear(uri);
    if (existing !== undefined) {
      existing.reveal();
      if (played !== undefined) await existing.play(played, tab ?? 'failures');
      else await existing.showTopology(tab);
      return;
    }
    const panel = window.createWebviewPanel(
      reportViewType,
      l10n.t('Report'),
      { viewColumn: ViewColumn.Beside, preserveFocus: true },
      this.options(),
    );
    // What is drawn on the lines and what the report says go together.
    const failure = this.outcomes.failureOf(uri);
    await this.adopt(panel, uri, played ?? (failure && { failure }), tab);
  }

  /** Ends the simulation of a topology, on its lines and in its report. */
  async clear(uri: Uri): Promise<void> {
    this.outcomes.clear(uri);
    await this.panels.get(uri.toString())?.stop();
  }

  /** The topology of the report that has the focus. */
  get activeCluster(): Uri | undefined {
    const [uri] = [...this.panels].find(([, report]) => report.isActive()) ?? [];
    return uri === undefined ? undefined : Uri.parse(uri);
  }

  /** Whether the report plays the failure of a topology again whenever the text changes. */
  follows(uri: Uri): boolean {
    return this.panels.get(uri.toString())?.isPlaying() === true;
  }

  async deserializeWebviewPanel(panel: WebviewPanel, state: unknown): Promise<void> {
    const known = readState(state);
    if (known === undefined) {
      panel.dispose();
      return;
    }
    panel.webview.options = this.options();
    await this.adopt(panel, Uri.parse(known.uri), known.played && { failure: known.played });
  }

  /** The server has analysed a document anew: what its report says may have changed with it. */
  analysed(uri: string): void {
    this.panels.get(uri)?.refreshSoon();
  }

  dispose(): void {
    for (const panel of [...this.panels.values()]) panel.dispose();
  }

  private async adopt(panel: WebviewPanel, uri: Uri, played?: Playing, tab?: ReportTab): Promise<void> {
    const key = uri.toString();
    panel.iconPath = Uri.joinPath(this.extensionUri, 'extension/icons/regionwise.png');
    const report = new ReportPanel(panel, uri, this.session, this.outcomes);
    this.panels.set(key, report);
    panel.onDidDispose(() => {
      report.release();
      this.panels.delete(key);
    });
    if (tab !== undefined) report.turnTo(tab);
    await (played === undefined ? report.refresh() : report.play(played));
  }

  private options() {
    return { enableScripts: true, localResourceRoots: [] };
  }
}

/** A failure to be shown in a report, with the answer where it has just been played. */
interface Playing {
  readonly failure: Shown;
  readonly answer?: SimulateAnswer;
}

/** One report: the page of `regionwise/report` for a document, kept up to date. */
class ReportPanel {
  private readonly subscriptions: Disposable[];
  private readonly actions: Actions;
  private files: Readonly<Record<string, string>> = {};
  /** The page on show, as the server made it: the same one again would only flicker. */
  private shown = '';
  /** The page on show is faded after a click, so even the same page must be loaded again. */
  private isOutdated = false;
  /** The tab on which the next page opens. */
  private tab: ReportTab | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** The document changed while the panel was out of sight. */
  private stale = false;
  /** The failure that is played in it. */
  private failure: Shown | undefined;
  /** Counts the requests, so that a late answer does not overwrite a newer one. */
  private latest = 0;
  /** Ends the request under way when a newer one makes it useless. */
  private current = new CancellationTokenSource();

  constructor(
    private readonly panel: WebviewPanel,
    private readonly uri: Uri,
    private readonly session: Session,
    private readonly outcomes: Outcomes,
  ) {
    this.actions = new Actions(editorHost(session));
    this.subscriptions = [
      panel.webview.onDidReceiveMessage((value: unknown) => {
        const message = readMessage(value);
        if (message !== undefined) void this.hear(message);
      }),
      panel.onDidChangeViewState(() => {
        if (panel.visible && this.stale) void this.refresh();
      }),
      workspace.onDidChangeTextDocument(({ document }) => {
        const scenarios = [this.failure?.scenario, this.failure?.compared?.scenario].flatMap(
          (one) => one ?? [],
        );
        if (![uri, ...scenarios.map((one) => Uri.parse(one))].some((one) => isBeside(document.uri, one)))
          return;
        // An answer that is under way would be of the text before.
        this.begin();
        this.refreshSoon();
      }),
      workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration(settingsSection, uri)) this.refreshSoon();
      }),
    ];
  }

  reveal(): void {
    this.panel.reveal(undefined, true);
  }

  /** The page is loaded again, because a message is lost on a page that is out of sight or still loading. */
  turnTo(tab: ReportTab): void {
    this.tab = tab;
    if (this.shown !== '') this.load();
  }

  dispose(): void {
    this.panel.dispose();
  }

  /** Plays a failure in the report, and again whenever the document changes. */
  async play({ failure, answer }: Playing, tab = this.tab): Promise<void> {
    this.tab = tab;
    this.failure = failure;
    if (answer === undefined) return this.refresh();
    this.begin();
    this.show(answer);
  }

  /** A simulated failure stays, because it is one of this topology. A scenario is a file with a report of its own. */
  async showTopology(tab: ReportTab | undefined): Promise<void> {
    if (isScenario(this.failure)) {
      this.tab = tab ?? 'overview';
      await this.stop();
    } else if (tab !== undefined) this.turnTo(tab);
  }

  async stop(): Promise<void> {
    this.failure = undefined;
    await this.refresh();
  }

  /** The last answer is outdated at once, in the page and on the lines. */
  private async change(failure: Shown | undefined): Promise<void> {
    this.failure = failure;
    this.isOutdated = true;
    // A page that is still loading knows nothing of the click.
    void this.panel.webview.postMessage('outdated');
    if (failure === undefined) this.outcomes.clear(this.uri);
    else this.outcomes.draw(this.uri, failure, []);
    await this.refresh();
  }

  private async hear(message: PageMessage): Promise<void> {
    switch (message.type) {
      case 'act':
        if (await this.actions.run(this.uri.toString(), message)) await this.refresh();
        return;
      case 'reveal':
        return revealSource(
          message.path === undefined ? this.uri.toString() : this.files[message.path],
          message,
        );
      case 'simulate':
        return editorCommands.executeCommand(
          commands.simulateFailure,
          this.uri,
          message.fail,
          message.cluster,
        );
      case 'down':
        return this.change(runAfter(this.failure, message));
      case 'another':
        return editorCommands.executeCommand(commands.simulateFailure, this.uri);
      case 'scenarios':
        return editorCommands.executeCommand(commands.playScenario, this.uri);
      case 'compare':
        return editorCommands.executeCommand(commands.playScenario, this.uri, this.failure);
      case 'save': {
        const { compared: _, ...run } = this.failure ?? {};
        return saveScenario(this.session, this.uri, run);
      }
      case 'clear':
        this.outcomes.clear(this.uri);
        return this.stop();
    }
  }

  isActive(): boolean {
    return this.panel.active;
  }

  isPlaying(): boolean {
    return this.failure !== undefined && this.panel.visible;
  }

  /** Lets go of everything but the panel, which is gone already. */
  release(): void {
    this.begin();
    for (const subscription of this.subscriptions) subscription.dispose();
  }

  /** Asks the server for the page and shows it; where there is none, the page says why. */
  async refresh(): Promise<void> {
    const mine = this.begin();
    const answer = await this.fetchAnswer(mine);
    if (mine === this.latest) this.show(answer);
  }

  /** Whatever was asked before is no longer wanted. */
  private begin(): number {
    clearTimeout(this.timer);
    this.stale = false;
    this.current.cancel();
    this.current = new CancellationTokenSource();
    this.latest += 1;
    return this.latest;
  }

  private show({ title, html, files }: ReportAnswer): void {
    this.files = files ?? {};
    if (html === this.shown && this.tab === undefined && !this.isOutdated) return;
    this.isOutdated = false;
    this.shown = html;
    this.panel.title = title;
    this.load();
  }

  private load(): void {
    showPage(this.panel.webview, this.shown, this.uri.toString(), this.tab);
    this.tab = undefined;
  }

  /** Draws the page anew when things have settled, or when it comes into sight. */
  refreshSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      if (this.panel.visible) void this.refresh();
      else this.stale = true;
    }, settleMs);
  }

  private async fetchAnswer(mine: number): Promise<ReportAnswer> {
    const params: ReportParams = { uri: this.uri.toString() };
    const { token } = this.current;
    try {
      // The server answers for open documents only; a panel may outlive its editor.
      await workspace.openTextDocument(this.uri);
      const played = this.failure === undefined ? null : await this.fetchPlayed(this.failure, mine);
      const answer =
        played ?? (await this.session.request<ReportAnswer | null>(reportRequest, params, token));
      return answer ?? this.sorry(l10n.t('no cluster was found in it.'));
    } catch (error) {
      if (mine === this.latest) this.session.output.error(error instanceof Error ? error : String(error));
      return this.sorry(error instanceof Error ? error.message : String(error));
    }
  }

  /** Nothing where the failure cannot be played any more: the domain is gone from the text. It may come back. */
  private async fetchPlayed(failure: Shown, mine: number): Promise<ReportAnswer | null> {
    const params: SimulateParams = { uri: this.uri.toString(), ...failure };
    const { token } = this.current;
    const answer = await this.session.request<SimulateAnswer | null>(simulateRequest, params, token);
    if (mine !== this.latest) return null;
    this.outcomes.draw(this.uri, failure, answer?.lines ?? [], answer?.caption);
    if (answer?.problem !== undefined) {
      // After a click the reader waits for an answer. After an edit the text may only be unfinished.
      if (this.isOutdated) void window.showErrorMessage(answer.problem);
      else window.setStatusBarMessage(answer.problem, problemMs);
    }
    return answer === null || answer.html === '' ? null : answer;
  }

  private sorry(reason: string): ReportAnswer {
    const sentence = l10n.t('There is no report of {0}: {1}', this.uri.path, reason);
    return { title: l10n.t('Report'), html: messagePage(sentence) };
  }
}

function isScenario(shown: Shown | undefined): boolean {
  return shown?.scenario !== undefined;
}

/** A topology's plan, base and neighbours stand in its folder; a change of theirs may change its report. */
function isBeside(other: Uri, uri: Uri): boolean {
  return other.scheme === uri.scheme && folderOf(other) === folderOf(uri);
}

function folderOf({ authority, path }: Uri): string {
  return `${authority}${path.slice(0, path.lastIndexOf('/') + 1)}`;
}
