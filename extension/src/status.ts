import {
  Disposable,
  commands as editorCommands,
  type LanguageStatusItem,
  LanguageStatusSeverity,
  l10n,
  languages,
  type TextEditor,
  window,
  workspace,
} from 'vscode';
import { commands, type StatusParams } from '../../server/src/protocol/requests';
import { documentSelector } from './documents';
import type { Outcomes } from './outcomes';
import { VerdictItem } from './verdict-item';

/** The context key that is set while the active editor has a topology. The editor's menus depend on it. */
const topologyActiveContextKey = 'regionwise.topologyActive';

/** The display name of each kind of file. A kind that is not listed is shown unchanged. */
const kindNames: Readonly<Record<string, () => string>> = {
  tiup: () => l10n.t('TiUP topology'),
  'tiup-meta': () => 'TiUP meta.yaml',
  'tiup-scale-out': () => l10n.t('TiUP scale-out'),
  tidbcluster: () => 'TidbCluster',
  'operator-v2': () => 'TiDB Operator v2',
  kustomization: () => 'Kustomize',
  plan: () => l10n.t('Regionwise plan file'),
  scenario: () => l10n.t('Regionwise scenario'),
  'pd-json': () => l10n.t('PD placement rules'),
  sql: () => l10n.t('Placement policies'),
};

/** The kinds of file that contain no cluster, and therefore have no verdict and no report. */
const kindsWithoutCluster = ['none', 'plan', 'scenario', 'pd-json', 'sql', 'server-config'];

/**
 * Manages the items in VS Code's language status. They show the kind of the active file and its plan, and link to
 * the log. The verdict has an item of its own in the status bar.
 */
export class TopologyStatus implements Disposable {
  private readonly statusByUri = new Map<string, StatusParams>();
  private readonly subscription: Disposable;
  private items: { readonly file: LanguageStatusItem; readonly server: LanguageStatusItem } | undefined;
  readonly verdict: VerdictItem;

  constructor(outcomes: Outcomes) {
    this.verdict = new VerdictItem((uri) => this.statusByUri.get(uri), outcomes);
    this.subscription = Disposable.from(
      window.onDidChangeActiveTextEditor((editor) => this.show(editor)),
      workspace.onDidCloseTextDocument(({ uri }) => this.statusByUri.delete(uri.toString())),
    );
  }

  /** Records the status that the server sends after each analysis. */
  update(status: StatusParams): void {
    this.statusByUri.set(status.uri, status);
    this.verdict.refresh();
    const editor = window.activeTextEditor;
    if (editor?.document.uri.toString() === status.uri) this.show(editor);
  }

  dispose(): void {
    this.subscription.dispose();
    this.verdict.dispose();
    this.clear();
  }

  private show(editor: TextEditor | undefined): void {
    const status = editor && this.statusByUri.get(editor.document.uri.toString());
    const isTopology = status !== undefined && !kindsWithoutCluster.includes(status.kind);
    void editorCommands.executeCommand('setContext', topologyActiveContextKey, isTopology);
    // Hide the items for an unrelated file. If the file resembles a topology, they stay to show `unread`: the reason
    // why it was not read.
    if (status === undefined || (status.kind === 'none' && status.unread === undefined)) this.clear();
    else this.fillItems(status, isTopology);
  }

  private clear(): void {
    this.items?.file.dispose();
    this.items?.server.dispose();
    this.items = undefined;
  }

  private fillItems(status: StatusParams, isTopology: boolean): void {
    this.items ??= {
      file: newItem('regionwise.file', 'Regionwise'),
      server: newItem('regionwise.server', l10n.t('Regionwise language server')),
    };
    const { file, server } = this.items;
    const { kind, unread, version } = status;
    const name = unread === undefined ? (kindNames[kind]?.() ?? kind) : l10n.t('Not read as a topology');
    file.text = version === '' ? name : `${name} · ${version}`;
    file.detail = unread ?? details(status).join(' · ');
    file.severity = severity(status);
    file.command = isTopology
      ? { title: l10n.t('Show Report'), command: commands.showReport, arguments: [status.uri] }
      : undefined;
    server.text = l10n.t('Regionwise language server');
    server.command = { title: l10n.t('Show Log'), command: showLogCommand };
  }
}

/** The command that shows the language server's log. The extension implements it, because the server has no window. */
export const showLogCommand = 'regionwise.showLog';

function newItem(id: string, name: string): LanguageStatusItem {
  const item = languages.createLanguageStatusItem(id, documentSelector);
  item.name = name;
  return item;
}

/**
 * Returns the facts that are shown after the file's kind. They must be short enough to share a line with *Show
 * Report*, so they omit the numbers of findings.
 */
function details({ clusters = 0, stores = 0, plan }: StatusParams): string[] {
  return [
    ...(clusters > 1 ? [l10n.t('clusters: {0}', clusters)] : []),
    ...(stores > 0 ? [l10n.t('{0} TiKV', stores)] : []),
    ...(plan === undefined ? [] : [l10n.t('with {0}', plan)]),
  ];
}

function severity({ errors, warnings, unread }: StatusParams): LanguageStatusSeverity {
  if (errors > 0) return LanguageStatusSeverity.Error;
  return warnings > 0 || unread !== undefined
    ? LanguageStatusSeverity.Warning
    : LanguageStatusSeverity.Information;
}
