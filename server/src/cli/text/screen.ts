/** This module defines the screen that an answer must fit, and wraps text to its width. */

import { sanitizeLine } from '#core/base';
import { shortened, wrapped } from '#core/model';

export const screen = { lines: 30, columns: 100 };

/** Wraps a text, leaving room for `indent` columns. A text that needs more than `lines` lines ends with an ellipsis. */
export function paragraph(text: string, { indent = 0, lines = Number.POSITIVE_INFINITY } = {}): string[] {
  if (lines <= 0) return [];
  const columns = screen.columns - indent;
  const all = wrapped(sanitizeLine(text), columns);
  const fitted = all.length > lines ? [...all.slice(0, lines - 1), all.slice(lines - 1).join(' ')] : all;
  return Number.isFinite(lines) ? fitted.map((line) => shortened(line, columns)) : fitted;
}
