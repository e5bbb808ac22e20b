import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';

/** Normalises content changes. Some editors send `range: null` for a change that replaces the whole text. */
export function readChanges(
  changes: readonly TextDocumentContentChangeEvent[],
): TextDocumentContentChangeEvent[] {
  return changes.map((change) => ('range' in change && change.range ? change : { text: change.text }));
}
