import type { CompletionList, Range } from 'vscode-languageserver';
import type { Completion } from '#core/editor';
import type { CompletionClient } from '../client';
import type { OpenDocument } from '../documents/document';

/**
 * The text that a completion replaces. It is one range, or two for the editor to choose from: `insert` ends at the
 * cursor, and `replace` ends at the end of the word.
 */
export type EditRange = NonNullable<NonNullable<CompletionList['itemDefaults']>['editRange']>;

/** Returns the range that all completions share, or undefined if their ranges differ. */
export function sharedEditRange(
  document: OpenDocument,
  completions: readonly Completion[],
  client: CompletionClient,
): EditRange | undefined {
  const [first] = completions;
  if (first === undefined) return undefined;
  const isShared = completions.every(
    ({ from, to, end }) => from === first.from && to === first.to && end === first.end,
  );
  return isShared ? editRangeOf(document, first, client) : undefined;
}

/** Returns the range of one completion. `to` is the cursor's offset, and `end` is the end of the word at the cursor. */
export function editRangeOf(
  document: OpenDocument,
  { from, to, end = to }: Completion,
  { replacesWords }: CompletionClient,
): EditRange {
  const rangeUntil = (until: number): Range => ({
    start: document.positionAt(from),
    end: document.positionAt(until),
  });
  return replacesWords && end !== to ? { insert: rangeUntil(to), replace: rangeUntil(end) } : rangeUntil(end);
}
