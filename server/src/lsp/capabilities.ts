import type { ServerCapabilities } from 'vscode-languageserver';
import { commands } from '../protocol/requests';
import type { ClientFeatures } from './client';
import { applyEditCommand } from './methods/action-commands';
import { fixAllKind } from './methods/code-action';
import { completionTriggers } from './methods/completion';
import { CodeActionKind, TextDocumentSyncKind } from './protocol-values';

/** Returns the server's capabilities. Formatting and folding are left to the editor, which does both well for YAML. */
export function capabilities(client: ClientFeatures): ServerCapabilities {
  const offeredCommands = [
    ...Object.values(commands),
    ...(client.takesActionLiterals ? [] : [applyEditCommand]),
  ];
  return {
    positionEncoding: 'utf-16',
    textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
    hoverProvider: true,
    completionProvider: { triggerCharacters: completionTriggers, resolveProvider: true },
    codeLensProvider: { resolveProvider: true },
    inlayHintProvider: true,
    codeActionProvider: !client.takesActionLiterals || {
      codeActionKinds: [CodeActionKind.QuickFix, CodeActionKind.Refactor, fixAllKind],
      resolveProvider: true,
    },
    definitionProvider: true,
    referencesProvider: true,
    documentHighlightProvider: true,
    selectionRangeProvider: true,
    documentLinkProvider: {},
    renameProvider: { prepareProvider: true },
    workspaceSymbolProvider: true,
    workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
    documentSymbolProvider: { label: 'Regionwise' },
    // A client that runs the commands itself has registered them already, and would refuse a second registration.
    ...(client.runsCommands ? {} : { executeCommandProvider: { commands: offeredCommands } }),
    ...(client.pullsDiagnostics
      ? {
          diagnosticProvider: {
            identifier: 'regionwise',
            interFileDependencies: true,
            workspaceDiagnostics: false,
          },
        }
      : {}),
  };
}
