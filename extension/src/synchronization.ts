import type { TextDocument, TextDocumentChangeEvent } from 'vscode';
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient';
import { detectIn } from './detect-in';

type Synchronization = Pick<
  NonNullable<LanguageClientOptions['middleware']>,
  'didOpen' | 'didChange' | 'didClose'
>;

/**
 * Returns middleware that does not send unrelated JSON and SQL documents to the server, because they may be long and
 * change on every keystroke. A document is sent from the moment that it starts to look relevant.
 */
export function syncOnlyRelevant(getClient: () => BaseLanguageClient | undefined): Synchronization {
  const sentUris = new Set<string>();
  const isRelevant = (document: TextDocument) =>
    document.languageId === 'yaml' || detectIn(document) !== 'none';
  return {
    didOpen: async (document, next) => {
      if (!isRelevant(document)) return;
      sentUris.add(document.uri.toString());
      await next(document);
    },
    didChange: async (event: TextDocumentChangeEvent, next) => {
      const { document } = event;
      const uri = document.uri.toString();
      if (sentUris.has(uri)) return next(event);
      const client = getClient();
      if (client === undefined || !isRelevant(document)) return;
      sentUris.add(uri);
      const params = client.code2ProtocolConverter.asOpenTextDocumentParams(document);
      await client.sendNotification('textDocument/didOpen', params);
    },
    didClose: async (document, next) => {
      if (sentUris.delete(document.uri.toString())) await next(document);
    },
  };
}
