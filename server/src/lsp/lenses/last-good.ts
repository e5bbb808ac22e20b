import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { lensesNow } from './code-lens';

/** The maximum number of edits to remember. After more edits with a syntax error, the last good state is dropped. */
const changesKept = 500;

/**
 * Records the last good diagnostics and lenses. Call this before applying an edit, which invalidates the reading's
 * places.
 */
export function keepGood(document: OpenDocument, changes: readonly TextDocumentContentChangeEvent[]): void {
  const reading = document.current;
  if (reading !== undefined && !reading.broken) {
    const lenses = lensesNow(document, reading);
    document.lastGood = { diagnostics: reading.diagnostics ?? [], lenses, changes, brokenAtMs: undefined };
    return;
  }
  const good = document.lastGood;
  if (good === undefined) return;
  const all = [...good.changes, ...changes];
  document.lastGood = all.length > changesKept ? undefined : { ...good, changes: all };
}
