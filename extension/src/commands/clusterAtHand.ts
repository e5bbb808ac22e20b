import { type Disposable, l10n, ProgressLocation, type TextDocument, Uri, window, workspace } from 'vscode';
import { type TopologyAnswer, topologyRequest } from '../../../server/src/protocol/topology';
import type { Session } from '../client';
import { workspaceClusters } from '../cluster-view/workspace-clusters';
import type { Detected } from '../detect';
import { detectIn } from '../detect-in';
import { isOurs, reopen, uriArgument } from '../documents';
import { asText } from './pick';
import { offerFirstCluster } from './waysOut';

/** How long the status bar names a topology that the reader did not choose. */
const noticeMs = 8000;

const ofOneCluster: readonly Detected[] = ['tiup', 'operator', 'plan', 'scenario'];

/** Finds the topology that a command is about, wherever the focus is. */
export class ClusterAtHand implements Disposable {
  /** The topology, plan or scenario that had the focus last, or that a command was about. */
  private last: Uri | undefined;
  private readonly subscription: Disposable;

  constructor(
    private readonly session: Session,
    /** The topology of the page that has the focus. */
    private readonly ofActivePage: () => Uri | undefined,
  ) {
    this.see(window.activeTextEditor?.document);
    this.subscription = window.onDidChangeActiveTextEditor((editor) => this.see(editor?.document));
  }

  /**
   * The topology of the argument, else of the active page or editor, else of the file seen last, else one of the workspace.
   * A file of the kind `alsoTakes` stands for itself. Nothing where the reader gives up, or has been told that there is none.
   */
  async find(argument: unknown, alsoTakes?: Detected): Promise<Uri | undefined> {
    const named = uriArgument(argument) ?? this.ofActivePage();
    const own =
      named === undefined ? window.activeTextEditor?.document : await workspace.openTextDocument(named);
    const kind = kindOf(own);
    // A file that was named, or a plan without a topology, is not about the last cluster.
    const otherwise = () =>
      named !== undefined || ofOneCluster.includes(kind) ? this.ask(own) : this.recall();
    const found =
      kind === alsoTakes ? own?.uri : ((await topologyOf(this.session, own)) ?? (await otherwise()));
    if (found === undefined) return undefined;
    // The server answers for open documents only.
    await workspace.openTextDocument(found);
    this.last = found;
    return found;
  }

  /** The topology in sight, or without a text editor the last one. For a command that can do without. */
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

  /** The only cluster of the workspace is taken unasked, unless the reader is in an `orphan`: a file that belongs to none. */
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

/** The topology that a document is about; nothing for a file of no cluster. */
export async function topologyOf(
  session: Session,
  document: TextDocument | undefined,
): Promise<Uri | undefined> {
  if (document === undefined || !isOurs(document)) return undefined;
  // Also one that cannot be read: the command then says why, and does not answer for another cluster.
  if (['tiup', 'operator'].includes(detectIn(document))) return document.uri;
  const answer = await session.request<TopologyAnswer>(topologyRequest, { uri: document.uri.toString() });
  return answer === null ? undefined : Uri.parse(answer.uri);
}

function kindOf(document: TextDocument | undefined): Detected {
  return document?.languageId === 'yaml' && isOurs(document) ? detectIn(document) : 'none';
}
