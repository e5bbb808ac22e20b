import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { currentOrLastGoodLenses } from './code-lens';

/** The maximum number of edits to remember. After more edits with a syntax error, the last good state is dropped. */
const maxRememberedChanges = 500;

/**
 * Records the diagnostics and lenses of the last text without a syntax error, with the edits made since. They are
 * shown while the syntax is broken. Call this before applying an edit, which invalidates the reading's places.
 */
export function recordLastGood(
  document: OpenDocument,
  changes: readonly TextDocumentContentChangeEvent[],
): void {
  const reading = document.currentReading;
  if (reading !== undefined && !reading.hasSyntaxError) {
    const lenses = currentOrLastGoodLenses(document, reading);
    document.lastGood = { diagnostics: reading.diagnostics ?? [], lenses, changes, brokenAtMs: undefined };
    return;
  }
  const lastGood = document.lastGood;
  if (lastGood === undefined) return;
  const changesSinceLastGood = [...lastGood.changes, ...changes];
  document.lastGood =
    changesSinceLastGood.length > maxRememberedChanges
      ? undefined
      : { ...lastGood, changes: changesSinceLastGood };
}
