/** Shows the page of all clusters, from the files that the side bar has found. */

import {
  type Disposable,
  l10n,
  Uri,
  ViewColumn,
  type WebviewPanel,
  type WebviewPanelSerializer,
  window,
  workspace,
} from 'vscode';
import {
  type OverviewPage,
  type OverviewPageParams,
  overviewPageRequest,
} from '../../../server/src/protocol/clusters';
import { type OpenClusterMessage, type ReportUpdate, readMessage } from '../../webview/messages';
import { messagePage } from '../../webview/page';
import type { ReportPanel } from '../../webview/panel';
import { revealSource } from '../../webview/reveal-source';
import { showPage } from '../../webview/show-page';
import type { ServerConnection } from '../client';
import type { ClusterFiles } from './cluster-files';

export const allClustersCommand = 'regionwise.showAllClusters';

/** The type of the panel. The page has no document, so this is also its `uri` in messages. */
const viewType = 'regionwise.allClusters';

const webviewOptions = { enableScripts: true, localResourceRoots: [] };

/** Rows that arrive within this time are drawn together. */
const redrawMs = 200;

/** The one panel of all clusters. Its rows are computed only while it is visible, and until the user stops that. */
export class AllClustersPanel implements WebviewPanelSerializer, Disposable {
  private panel: WebviewPanel | undefined;
  private isStopped = false;
  /** True if the frame has the server's page, whose content can be replaced in place. */
  private hasPage = false;
  /** The latest content and status of that page. */
  private update: ReportUpdate | undefined;
  /** The number of drawings so far, so that a slow answer does not replace a later one. */
  private drawCount = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly extensionUri: Uri,
    private readonly session: ServerConnection,
    private readonly files: ClusterFiles,
    private readonly reports: ReportPanel,
  ) {}

  /** Registers the serializer with which VS Code restores the panel after a restart. */
  register(): Disposable {
    return window.registerWebviewPanelSerializer(viewType, this);
  }

  open(): void {
    const options = { ...webviewOptions, enableFindWidget: true };
    if (this.panel) this.panel.reveal();
    else this.attach(window.createWebviewPanel(viewType, l10n.t('All clusters'), ViewColumn.One, options));
    this.setStopped(false);
  }

  async deserializeWebviewPanel(panel: WebviewPanel): Promise<void> {
    if (this.panel !== undefined) return void panel.dispose();
    panel.webview.options = webviewOptions;
    this.attach(panel);
    this.setStopped(false);
  }

  dispose(): void {
    this.panel?.dispose();
  }

  private attach(panel: WebviewPanel): void {
    this.panel = panel;
    panel.iconPath = Uri.joinPath(this.extensionUri, 'extension/icons/regionwise.png');
    this.showSentence(l10n.t('Looking for clusters…'));
    const subscriptions = [
      this.files.onDidChange(() => this.redrawSoon()),
      panel.onDidChangeViewState(() => this.setStopped(this.isStopped)),
      panel.webview.onDidReceiveMessage((rawMessage: unknown) => {
        const message = readMessage(rawMessage);
        // VS Code loads the first page again whenever the panel comes back into view.
        if (message?.type === 'ready' && this.update) void panel.webview.postMessage(this.update);
        if (message?.type === 'open') void this.openCluster(message);
        if (message?.type === 'stop') this.setStopped(true);
        if (message?.type === 'retry') {
          this.files.retryRows();
          this.setStopped(false);
        }
      }),
    ];
    panel.onDidDispose(() => {
      this.panel = undefined;
      this.files.setWanted('rows', false);
      for (const subscription of subscriptions) subscription.dispose();
    });
  }

  private setStopped(isStopped: boolean): void {
    this.isStopped = isStopped;
    this.files.setWanted('rows', this.panel?.visible === true && !isStopped);
    this.redrawSoon();
  }

  private redrawSoon(): void {
    this.timer ??= setTimeout(() => {
      this.timer = undefined;
      this.redraw().catch((error: unknown) => {
        this.session.output.error(String(error));
        this.showSentence(l10n.t('The clusters could not be shown. The log has the details.'), true);
      });
    }, redrawMs);
  }

  private async redraw(): Promise<void> {
    const { panel } = this;
    if (!panel?.visible || !this.files.isListed) return;
    const params: OverviewPageParams = {
      name: workspace.name,
      files: this.files.all().map(({ uri, rows }) => ({ uri: uri.toString(), rows })),
    };
    const [status, drawNumber] = [this.status(), ++this.drawCount];
    const page = await this.session.request<OverviewPage | null>(overviewPageRequest, params);
    if (panel !== this.panel || drawNumber !== this.drawCount) return;
    if (page === null) throw new Error(`${overviewPageRequest} has no answer.`);
    panel.title = page.title;
    this.update = { type: 'report', uri: viewType, clicks: 0, html: page.html, ...status };
    if (this.hasPage) void panel.webview.postMessage(this.update);
    else showPage(panel.webview, page.html, viewType);
    this.hasPage = true;
  }

  /** Returns what the page must say about rows that are outdated or missing. */
  private status(): Pick<ReportUpdate, 'stale' | 'notice'> {
    const all = this.files.all();
    const due = all.filter(({ rowsState }) => rowsState === 'due');
    const failed = all.filter(({ rowsState }) => rowsState === 'failed');
    if (due.length > 0) {
      const counts = [all.length - due.length, all.length];
      const notice = this.isStopped
        ? { sentence: l10n.t('Stopped after {0} of {1} files.', ...counts), retryLabel: l10n.t('Continue') }
        : { sentence: l10n.t('Files checked: {0} of {1}.', ...counts), stopLabel: l10n.t('Stop') };
      return { notice, ...(due.some(({ rows }) => rows !== undefined) && { stale: 'files' }) };
    }
    if (failed.length === 0) return {};
    const paths = failed.map(({ uri }) => workspace.asRelativePath(uri)).join(', ');
    const sentence = l10n.t('There is no verdict on {0}. The log has the details.', paths);
    return { notice: { sentence, retryLabel: l10n.t('Try again') } };
  }

  private showSentence(sentence: string, offersRetry = false): void {
    [this.hasPage, this.update] = [false, undefined];
    const html = messagePage(sentence, offersRetry ? l10n.t('Try again') : undefined);
    if (this.panel) showPage(this.panel.webview, html, viewType);
  }

  /** Opens a cluster's file, and its report beside it. */
  private async openCluster({ uri, cluster, place }: OpenClusterMessage): Promise<void> {
    const file = this.files.all().find((one) => one.uri.toString() === uri);
    if (file === undefined) return;
    try {
      await revealSource(uri, { type: 'reveal', line: 0, character: 0 });
      await this.reports.open(file.uri, { tab: place, cluster });
    } catch (error) {
      void window.showErrorMessage(error instanceof Error ? error.message : String(error));
    }
  }
}
