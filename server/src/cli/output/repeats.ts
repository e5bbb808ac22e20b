import { type Language, message, render } from '#core/base';
import type { FindingResult } from '#core/model';
import { outputMessages } from './messages';

/** The maximum number of line numbers that fit on one line. */
const maxListedLines = 12;

/**
 * Returns a text such as `the same in lines 12, 18` for a finding that occurs in several places, and otherwise
 * undefined. The other occurrences are the related places that have `repeat`.
 */
export function repeatsLine({ related }: FindingResult, language: Language): string | undefined {
  const lineNumbers = [
    ...new Set(related.flatMap(({ repeat, range }) => (repeat ? range.start.line + 1 : []))),
  ];
  if (lineNumbers.length === 0) return undefined;
  const unlistedCount = lineNumbers.length - maxListedLines;
  const listText =
    lineNumbers.slice(0, maxListedLines).join(', ') + (unlistedCount > 0 ? `, … (+${unlistedCount})` : '');
  return render(message(outputMessages.sameInLines, { lines: listText }), language);
}
