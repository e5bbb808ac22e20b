/** Defines the width of an answer, and wraps text to it. Nothing here cuts a sentence. */

import { sanitizeLine } from '#core/base';
import { wrapped } from '#core/model';

export const screen = { columns: 100 };

/** Wraps a text, leaving room for `indent` columns. */
export function wrapParagraph(text: string, { indent = 0 } = {}): string[] {
  return wrapped(sanitizeLine(text), screen.columns - indent);
}
