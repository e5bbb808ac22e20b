/** Defines the screen that an answer must fit, and wraps text to its width. Nothing here cuts a sentence. */

import { sanitizeLine } from '#core/base';
import { wrapped } from '#core/model';

export const screen = { lines: 30, columns: 100 };

/** Wraps a text, leaving room for `indent` columns. */
export function wrapParagraph(text: string, { indent = 0 } = {}): string[] {
  return wrapped(sanitizeLine(text), screen.columns - indent);
}

/**
 * Wraps as many of the first `parts` as fit into `lines` lines, and leaves the others out. The first part is always shown.
 * `join` makes the text of the parts that are shown.
 */
export function wrapFirstParts(
  parts: readonly string[],
  { indent = 0, lines }: { readonly indent?: number; readonly lines: number },
  join = (shown: readonly string[]) => shown.join(''),
): string[] {
  for (let count = parts.length; ; count--) {
    const shown = wrapParagraph(join(parts.slice(0, count)), { indent });
    if (shown.length <= lines || count <= 1) return shown;
  }
}

/** Splits a text after each sentence. The parts keep their spaces, so that they join to the same text. */
export function sentencesOf(text: string): string[] {
  return text.split(/(?<=\.)(?= +[A-Z\d`“])|(?<=。)(?![）”])/);
}
