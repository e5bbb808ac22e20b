import { type Disposable, l10n, ProgressLocation, type TextDocument, Uri, window, workspace } from 'vscode';
import { type TopologyAnswer, topologyRequest } from '../../../server/src/protocol/topology';
import type { ServerConnection } from '../client';
import { workspaceClusters } from '../cluster-view/workspace-clusters';
import type { Detected } from '../detect';
import { detectIn } from '../detect-in';
import { isSupportedDocument, reopen, uriArgument } from '../documents';
import { offerFirstCluster } from './error-messages';
import { escapeIcons } from './pick';

/** How long the status bar shows the name of an automatically chosen topology. */
const noticeMs = 8000;

/** The kinds of file that belong to a particular cluster. */
const clusterFileKinds: readonly Detected[] = ['tiup', 'operator', 'plan', 'scenario'];

/** Finds the topology that a command applies to, whichever editor or page has the focus. */
export class TopologyFinder implements Disposable {
  /** The topology, plan or scenario that last had the focus or was last used by a command. */
  private lastFile: Uri | undefined;
  private readonly subscription: Disposable;

  constructor(
    private readonly session: ServerConnection,
    /** Returns the topology of the page that has the focus. */
    private readonly topologyOfActivePage: () => Uri | undefined,
  ) {
    this.rememberIfClusterFile(window.activeTextEditor?.document);
    this.subscription = window.onDidChangeActiveTextEditor((editor) =>
      this.rememberIfClusterFile(editor?.document),
    );
  }

  /**
   * Returns the topology for a command, or undefined if the user cancels or none exists. Looks in this order: the
   * argument, the active page, the active editor, the last file, the workspace. A command that also works on another
   * kind of file passes that kind as `otherFileKind`. A named or active file of that kind is returned instead of its
   * topology.
   */
  async find(argument: unknown, otherFileKind?: Detected): Promise<Uri | undefined> {
    const namedUri = uriArgument(argument) ?? this.topologyOfActivePage();
    const document =
      namedUri === undefined ? window.activeTextEditor?.document : await workspace.openTextDocument(namedUri);
    const kind = kindOf(document);
    // If the document belongs to no topology, fall back on the topology that was last used. Ask the user instead if
    // the document was named explicitly or is a plan or scenario, because the last topology may be the wrong one.
    const fallback = () =>
      namedUri !== undefined || clusterFileKinds.includes(kind)
        ? this.ask(document)
        : this.lastTopologyOrAsk();
    const target =
      kind === otherFileKind
        ? document?.uri
        : ((await topologyOf(this.session, document)) ?? (await fallback()));
    if (target === undefined) return undefined;
    // Open the document, because the server answers only for open documents.
    await workspace.openTextDocument(target);
    this.lastFile = target;
    return target;
  }

  /** Returns the topology of the active page or editor, or the last one if no text editor is active. Never asks the user. */
  async withoutAsking(): Promise<Uri | undefined> {
    const editor = window.activeTextEditor;
    return (
      this.topologyOfActivePage() ??
      (editor === undefined ? this.lastTopology() : topologyOf(this.session, editor.document))
    );
  }

  private async lastTopology(): Promise<Uri | undefined> {
    return topologyOf(this.session, this.lastFile && (await reopen(this.lastFile).catch(() => undefined)));
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private rememberIfClusterFile(document: TextDocument | undefined): void {
    if ([...clusterFileKinds, 'overlay'].includes(kindOf(document))) this.lastFile = document?.uri;
  }

  private async lastTopologyOrAsk(): Promise<Uri | undefined> {
    const topology = await this.lastTopology();
    if (topology === undefined) return this.ask();
    window.setStatusBarMessage(escapeIcons(`Regionwise: ${workspace.asRelativePath(topology)}`), noticeMs);
    return topology;
  }

  /**
   * Asks the user for a cluster. `unmatchedFile` is the current file, if it belongs to no topology. If there is no such file
   * and only one topology exists, returns that topology without asking.
   */
  private async ask(unmatchedFile?: TextDocument): Promise<Uri | undefined> {
    const progress = { location: ProgressLocation.Window, title: l10n.t('Looking for clusters…') };
    const clusters = await window.withProgress(progress, () => workspaceClusters(this.session));
    const items = [...new Set(clusters.map(({ uri }) => uri))].map((file) => {
      const uri = Uri.parse(file);
      const names = clusters.filter((cluster) => cluster.uri === file).map(({ name }) => name);
      return {
        label: escapeIcons(names.join(', ')),
        description: escapeIcons(workspace.asRelativePath(uri)),
        uri,
      };
    });
    if (items.length === 0)
      return offerFirstCluster(
        l10n.t('This workspace has no TiDB cluster. Open its topology, or begin one.'),
      );
    const placeHolder =
      unmatchedFile === undefined
        ? l10n.t('Which cluster?')
        : l10n.t('{0} belongs to no topology. Which cluster?', workspace.asRelativePath(unmatchedFile.uri));
    const picked =
      items.length === 1 && unmatchedFile === undefined
        ? items[0]
        : await window.showQuickPick(items, { placeHolder, matchOnDescription: true });
    if (picked !== undefined) await window.showTextDocument(picked.uri, { preview: false });
    return picked?.uri;
  }
}

/** Returns the topology that a document belongs to, or undefined if it belongs to no cluster. */
export async function topologyOf(
  session: ServerConnection,
  document: TextDocument | undefined,
): Promise<Uri | undefined> {
  if (document === undefined || !isSupportedDocument(document)) return undefined;
  // Return even an unreadable topology, so that the command reports the problem instead of using another cluster.
  const kind = detectIn(document);
  if (kind === 'tiup') return document.uri;
  const answer = await session.request<TopologyAnswer>(topologyRequest, { uri: document.uri.toString() });
  if (answer !== null) return Uri.parse(answer.uri);
  return kind === 'operator' ? document.uri : undefined;
}

function kindOf(document: TextDocument | undefined): Detected {
  return document?.languageId === 'yaml' && isSupportedDocument(document) ? detectIn(document) : 'none';
}
