import { Disposable, l10n, StatusBarAlignment, type TextDocument, window } from 'vscode';
import { commands, type StatusParams } from '../../server/src/protocol/requests';
import { escapeIcons } from './commands/pick';

/** Shows the verdict on the active file's cluster in the status bar. A click opens the report. */
export class VerdictItem implements Disposable {
  private readonly item = window.createStatusBarItem('verdict', StatusBarAlignment.Left);
  private readonly subscription = Disposable.from(
    this.item,
    window.onDidChangeActiveTextEditor(() => this.refresh()),
    window.onDidChangeVisibleTextEditors(() => this.refresh()),
  );
  private document: TextDocument | undefined;

  constructor(private readonly statusOf: (uri: string) => StatusParams | undefined) {
    this.item.name = l10n.t('The verdict on the cluster');
  }

  refresh(): void {
    // While a page such as the report has the focus, the verdict stays with the file beside it.
    const editor =
      window.activeTextEditor ?? window.visibleTextEditors.find(({ document }) => document === this.document);
    this.document = editor?.document;
    const status = this.document && this.statusOf(this.document.uri.toString());
    if (status?.summary === undefined) {
      this.item.hide();
      return;
    }
    const title = l10n.t('Show Report');
    this.item.text = escapeIcons(status.summary);
    this.item.tooltip = `${status.headline}\n${title}`;
    this.item.command = { title, command: commands.showReport, arguments: [status.uri, 'overview'] };
    this.item.show();
  }

  dispose(): void {
    this.subscription.dispose();
  }
}
