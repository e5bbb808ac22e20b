import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import { currentOrLastGoodLenses } from './code-lens';

/** If the syntax stays broken for more edits than this, the diagnostics and lenses of the last valid text are dropped. */
const maxRememberedChanges = 500;

/**
 * Records the diagnostics and lenses of the last valid text, so that they can be shown while the syntax is broken. Also
 * records the edits made since. Call this before applying an edit, because an edit invalidates the offsets in the
 * current reading.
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
