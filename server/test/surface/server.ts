/** The surface of the language server: the capabilities that it announces to a client that can do everything. */
import type { ClientCapabilities } from 'vscode-languageserver';
import { LanguageClient } from '../lsp/language-client';

const capabilities: ClientCapabilities = {
  workspace: { configuration: true, workspaceFolders: true },
  textDocument: {
    codeAction: {
      codeActionLiteralSupport: { codeActionKind: { valueSet: ['quickfix', 'source.fixAll'] } },
      resolveSupport: { properties: ['edit'] },
      dataSupport: true,
    },
    rename: { prepareSupport: true },
  },
};

export async function serverItems(): Promise<string[]> {
  const client = LanguageClient.spawn({ capabilities, pull: true });
  try {
    const announced = (await client.initialize()).capabilities;
    return Object.entries(announced).flatMap(([name, value]) => itemsOf(value, `lsp ${name}`));
  } finally {
    await client.stop();
  }
}

function itemsOf(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => itemsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [`${path}=${JSON.stringify(value)}`];
  const entries = Object.entries(value);
  return entries.length === 0 ? [path] : entries.flatMap(([key, inner]) => itemsOf(inner, `${path}.${key}`));
}
