import type { TextDocumentContentChangeEvent } from 'vscode-languageserver';

/** Changes as the protocol has them. Some editors write a range that is not there as `null`: the text is then the whole one. */
export function readChanges(
  changes: readonly TextDocumentContentChangeEvent[],
): TextDocumentContentChangeEvent[] {
  return changes.map((change) => ('range' in change && change.range ? change : { text: change.text }));
}
