/** Defines the screen that an answer must fit, and wraps text to its width. */

import { sanitizeLine } from '#core/base';
import { shortened, wrapped } from '#core/model';

export const screen = { lines: 30, columns: 100 };

/** Wraps a text, leaving room for `indent` columns. A text that needs more than `maxLines` lines ends with an ellipsis. */
export function wrapParagraph(
  text: string,
  { indent = 0, lines: maxLines = Number.POSITIVE_INFINITY } = {},
): string[] {
  if (maxLines <= 0) return [];
  const columns = screen.columns - indent;
  const wrappedLines = wrapped(sanitizeLine(text), columns);
  const fitted =
    wrappedLines.length > maxLines
      ? [...wrappedLines.slice(0, maxLines - 1), wrappedLines.slice(maxLines - 1).join(' ')]
      : wrappedLines;
  return Number.isFinite(maxLines) ? fitted.map((line) => shortened(line, columns)) : fitted;
}
