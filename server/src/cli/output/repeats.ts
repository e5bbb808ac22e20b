import { type Language, message, render } from '#core/base';
import type { FindingResult } from '#core/model';
import { words } from './messages';

/** The maximum number of line numbers that fit on one line. */
const linesShown = 12;

/** Returns `the same in lines 12, 18` for a finding that occurs in several places, and otherwise undefined. */
export function repeatsLine({ related }: FindingResult, language: Language): string | undefined {
  const lines = [...new Set(related.flatMap(({ repeat, range }) => (repeat ? range.start.line + 1 : [])))];
  if (lines.length === 0) return undefined;
  const hidden = lines.length - linesShown;
  const shown = lines.slice(0, linesShown).join(', ') + (hidden > 0 ? `, … (+${hidden})` : '');
  return render(message(words.elsewhere, { lines: shown }), language);
}
