import type { ExtensionContext } from 'vscode';
import {
  LanguageClient,
  type LanguageClientOptions,
  RevealOutputChannelOn,
  TransportKind,
} from 'vscode-languageclient/node';

/** Creates a client that runs the language server as a separate process, on the Node that ships with VS Code. */
export async function createClient(
  context: ExtensionContext,
  options: LanguageClientOptions,
): Promise<LanguageClient> {
  const module = context.asAbsolutePath('server/bin/server.cjs');
  return new LanguageClient(
    'regionwise',
    'Regionwise',
    { module, transport: TransportKind.ipc },
    { ...options, revealOutputChannelOn: RevealOutputChannelOn.Never },
  );
}
