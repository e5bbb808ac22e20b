import type { TextDocument, TextDocumentChangeEvent } from 'vscode';
import type { BaseLanguageClient, LanguageClientOptions } from 'vscode-languageclient';
import { detectIn } from './detect-in';

type Synchronization = Pick<
  NonNullable<LanguageClientOptions['middleware']>,
  'didOpen' | 'didChange' | 'didClose'
>;

/**
 * Returns middleware that keeps unrelated JSON and SQL documents from the server, because they may be long and change
 * on every keystroke. A document is sent from the moment that it starts to look relevant.
 */
export function syncOnlyOurs(client: () => BaseLanguageClient | undefined): Synchronization {
  const stated = new Set<string>();
  const isWorthIt = (document: TextDocument) =>
    document.languageId === 'yaml' || detectIn(document) !== 'none';
  return {
    didOpen: async (document, next) => {
      if (!isWorthIt(document)) return;
      stated.add(document.uri.toString());
      await next(document);
    },
    didChange: async (event: TextDocumentChangeEvent, next) => {
      const { document } = event;
      const uri = document.uri.toString();
      if (stated.has(uri)) return next(event);
      const speaker = client();
      if (speaker === undefined || !isWorthIt(document)) return;
      stated.add(uri);
      const params = speaker.code2ProtocolConverter.asOpenTextDocumentParams(document);
      await speaker.sendNotification('textDocument/didOpen', params);
    },
    didClose: async (document, next) => {
      if (stated.delete(document.uri.toString())) await next(document);
    },
  };
}
