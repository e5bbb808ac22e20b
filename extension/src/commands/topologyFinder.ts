import { type Disposable, l10n, ProgressLocation, type TextDocument, Uri, window, workspace } from 'vscode';
import { type TopologyAnswer, topologyRequest } from '../../../server/src/protocol/topology';
import type { Session } from '../client';
import { workspaceClusters } from '../cluster-view/workspace-clusters';
import type { Detected } from '../detect';
import { detectIn } from '../detect-in';
import { isOurs, reopen, uriArgument } from '../documents';
import { offerFirstCluster } from './errorMessages';
import { asText } from './pick';

/** The time for which the status bar names a topology that was chosen automatically. */
const noticeMs = 8000;

const ofOneCluster: readonly Detected[] = ['tiup', 'operator', 'plan', 'scenario'];

/** Finds the topology that a command applies to, whichever editor or page has the focus. */
export class TopologyFinder implements Disposable {
  /** The topology, plan or scenario that last had the focus or was last used by a command. */
  private last: Uri | undefined;
  private readonly subscription: Disposable;

  constructor(
    private readonly session: Session,
    /** Returns the topology of the page that has the focus. */
    private readonly ofActivePage: () => Uri | undefined,
  ) {
    this.see(window.activeTextEditor?.document);
    this.subscription = window.onDidChangeActiveTextEditor((editor) => this.see(editor?.document));
  }

  /**
   * Returns the topology of the argument, the active page, the active editor, the last file or the workspace, in that
   * order. If the file is of the kind `alsoTakes`, returns that file instead. Returns undefined if the user cancels
   * or no topology exists.
   */
  async find(argument: unknown, alsoTakes?: Detected): Promise<Uri | undefined> {
    const named = uriArgument(argument) ?? this.ofActivePage();
    const own =
      named === undefined ? window.activeTextEditor?.document : await workspace.openTextDocument(named);
    const kind = kindOf(own);
    // Do not fall back to the last cluster for an explicitly named file, or for a plan without a topology.
    const otherwise = () =>
      named !== undefined || ofOneCluster.includes(kind) ? this.ask(own) : this.recall();
    const found =
      kind === alsoTakes ? own?.uri : ((await topologyOf(this.session, own)) ?? (await otherwise()));
    if (found === undefined) return undefined;
    // Open the document, because the server answers only for open documents.
    await workspace.openTextDocument(found);
    this.last = found;
    return found;
  }

  /** Returns the topology of the active page or editor, or the last one if no text editor is active. Never asks the user. */
  async withoutAsking(): Promise<Uri | undefined> {
    const editor = window.activeTextEditor;
    return (
      this.ofActivePage() ??
      (editor === undefined ? this.lastTopology() : topologyOf(this.session, editor.document))
    );
  }

  private async lastTopology(): Promise<Uri | undefined> {
    return topologyOf(this.session, this.last && (await reopen(this.last).catch(() => undefined)));
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private see(document: TextDocument | undefined): void {
    if (ofOneCluster.includes(kindOf(document))) this.last = document?.uri;
  }

  private async recall(): Promise<Uri | undefined> {
    const last = await this.lastTopology();
    if (last === undefined) return this.ask();
    window.setStatusBarMessage(asText(`Regionwise: ${workspace.asRelativePath(last)}`), noticeMs);
    return last;
  }

  /**
   * Asks the user for a cluster. The only cluster is chosen without asking, unless `orphan` is given, which is an
   * active file that belongs to no topology.
   */
  private async ask(orphan?: TextDocument): Promise<Uri | undefined> {
    const progress = { location: ProgressLocation.Window, title: l10n.t('Looking for clusters…') };
    const clusters = await window.withProgress(progress, () => workspaceClusters(this.session));
    const items = [...new Set(clusters.map(({ uri }) => uri))].map((file) => {
      const uri = Uri.parse(file);
      const names = clusters.filter((cluster) => cluster.uri === file).map(({ name }) => name);
      return { label: asText(names.join(', ')), description: asText(workspace.asRelativePath(uri)), uri };
    });
    if (items.length === 0)
      return offerFirstCluster(
        l10n.t('This workspace has no TiDB cluster. Open its topology, or begin one.'),
      );
    const placeHolder =
      orphan === undefined
        ? l10n.t('Which cluster?')
        : l10n.t('{0} belongs to no topology. Which cluster?', workspace.asRelativePath(orphan.uri));
    const picked =
      items.length === 1 && orphan === undefined
        ? items[0]
        : await window.showQuickPick(items, { placeHolder, matchOnDescription: true });
    if (picked !== undefined) await window.showTextDocument(picked.uri, { preview: false });
    return picked?.uri;
  }
}

/** Returns the topology that a document belongs to, or undefined if it belongs to no cluster. */
export async function topologyOf(
  session: Session,
  document: TextDocument | undefined,
): Promise<Uri | undefined> {
  if (document === undefined || !isOurs(document)) return undefined;
  // Return even an unreadable topology, so that the command reports the problem instead of using another cluster.
  if (['tiup', 'operator'].includes(detectIn(document))) return document.uri;
  const answer = await session.request<TopologyAnswer>(topologyRequest, { uri: document.uri.toString() });
  return answer === null ? undefined : Uri.parse(answer.uri);
}

function kindOf(document: TextDocument | undefined): Detected {
  return document?.languageId === 'yaml' && isOurs(document) ? detectIn(document) : 'none';
}
