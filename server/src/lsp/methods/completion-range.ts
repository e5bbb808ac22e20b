import type { CompletionList, Range } from 'vscode-languageserver';
import type { Completion } from '#core/editor';
import type { CompletionClient } from '../client';
import type { OpenDocument } from '../documents/document';

/**
 * The text that an item replaces. With separate ranges, `insert` ends at the cursor and `replace` at the end of the
 * word.
 */
export type EditRange = NonNullable<NonNullable<CompletionList['itemDefaults']>['editRange']>;

/** Returns the range that all completions share, or undefined if their ranges differ. */
export function completionRange(
  document: OpenDocument,
  completions: readonly Completion[],
  client: CompletionClient,
): EditRange | undefined {
  const [first] = completions;
  if (first === undefined) return undefined;
  const isShared = completions.every(
    ({ from, to, end }) => from === first.from && to === first.to && end === first.end,
  );
  return isShared ? rangeOf(document, first, client) : undefined;
}

export function rangeOf(
  document: OpenDocument,
  { from, to, end = to }: Completion,
  { replacesWords }: CompletionClient,
): EditRange {
  const range = (until: number): Range => ({
    start: document.positionAt(from),
    end: document.positionAt(until),
  });
  return replacesWords && end !== to ? { insert: range(to), replace: range(end) } : range(end);
}
