import { Disposable, type TextDocument, workspace } from 'vscode';
import { detectIn } from './detect-in';
import { isSupportedDocument } from './documents';

/** The debounce delay before an edited document is scanned. Half a second is soon enough to start the server. */
const debounceMs = 500;

/**
 * Calls `onFound` once, as soon as an open document looks like a topology, placement rules or placement policies. It
 * then stops watching, because the server receives the documents from then on.
 */
export function whenTopologyAppears(onFound: () => void): Disposable {
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const subscriptions: Disposable[] = [];
  const watching = Disposable.from(
    new Disposable(() => {
      for (const subscription of subscriptions.splice(0)) subscription.dispose();
      for (const timer of timers.values()) clearTimeout(timer);
      timers.clear();
    }),
  );

  // Stops watching and calls `onFound` if the document is such a file. Returns whether it is.
  const checkDocument = (document: TextDocument): boolean => {
    if (!isSupportedDocument(document) || detectIn(document) === 'none') return false;
    watching.dispose();
    onFound();
    return true;
  };
  const checkAfterDelay = (document: TextDocument): void => {
    if (!isSupportedDocument(document)) return;
    const key = document.uri.toString();
    clearTimeout(timers.get(key));
    timers.set(
      key,
      setTimeout(() => {
        timers.delete(key);
        if (!document.isClosed) checkDocument(document);
      }, debounceMs),
    );
  };

  if (workspace.textDocuments.some(checkDocument)) return watching;
  subscriptions.push(
    workspace.onDidOpenTextDocument(checkDocument),
    workspace.onDidChangeTextDocument(({ document }) => checkAfterDelay(document)),
  );
  return watching;
}
