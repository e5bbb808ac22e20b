import { type Action, type Diagnostic as Mark, setDiagnostics } from '@codemirror/lint';
import {
  type LSPClient,
  type LSPClientExtension,
  LSPPlugin,
  serverDiagnostics,
} from '@codemirror/lsp-client';
import type { CodeAction, Diagnostic, PublishDiagnosticsParams, TextEdit } from 'vscode-languageserver';
import { showHints } from './hints';

const severities = ['error', 'warning', 'info', 'hint'] as const;

/** Underlines what the server finds, each with its message, its code and its quick fixes. */
export function findings(onChange: (uri: string, count: number) => void): LSPClientExtension {
  return {
    // Its own handler shows no fixes.
    ...serverDiagnostics(),
    notificationHandlers: {
      'textDocument/publishDiagnostics': (client, params: PublishDiagnosticsParams) => {
        onChange(params.uri, params.diagnostics.length);
        return show(client, params);
      },
    },
  };
}

function show(client: LSPClient, { uri, version, diagnostics }: PublishDiagnosticsParams): boolean {
  const file = client.workspace.getFile(uri);
  const view = file?.getView();
  const plugin = view ? LSPPlugin.get(view) : null;
  if (!file || !view || !plugin || (version !== undefined && version !== file.version)) return true;
  const offset = (place: Diagnostic['range']['start']) =>
    plugin.unsyncedChanges.mapPos(plugin.fromPosition(place, plugin.syncedDoc));
  const marks = diagnostics.map(
    (found): Mark => ({
      from: offset(found.range.start),
      to: offset(found.range.end),
      severity: severities[(found.severity ?? 1) - 1] ?? 'error',
      message: typeof found.message === 'string' ? found.message : found.message.value,
      source: String(found.code ?? ''),
      actions: fixTitles(found).map((title) => fixAction(client, uri, found, title)),
    }),
  );
  view.dispatch(setDiagnostics(view.state, marks));
  // Findings come whenever the file or its plan has changed, and the hints change with them.
  void showHints(view, plugin).catch(() => undefined);
  return true;
}

function fixTitles({ data }: Diagnostic): string[] {
  const { fixes = [] } = (data ?? {}) as { readonly fixes?: readonly { readonly title: string }[] };
  return fixes.map(({ title }) => title);
}

/** Asks for the edit when it is wanted: it then fits the text as it is. */
function fixAction(client: LSPClient, uri: string, { range }: Diagnostic, name: string): Action {
  const apply = async () => {
    client.sync();
    const actions = await client.request<unknown, CodeAction[] | null>('textDocument/codeAction', {
      textDocument: { uri },
      range,
      context: { diagnostics: [], only: ['quickfix'] },
    });
    const chosen = actions?.find(({ title }) => title === name);
    for (const [target, edits] of Object.entries(chosen?.edit?.changes ?? {})) edit(client, target, edits);
  };
  return { name, apply: () => void apply() };
}

function edit(client: LSPClient, uri: string, edits: readonly TextEdit[]): void {
  const view = client.workspace.getFile(uri)?.getView();
  const plugin = view ? LSPPlugin.get(view) : null;
  if (!plugin) return;
  const changes = edits.map(({ range, newText }) => ({
    from: plugin.fromPosition(range.start),
    to: plugin.fromPosition(range.end),
    insert: newText,
  }));
  client.workspace.updateFile(uri, { changes, userEvent: 'fix' });
}
