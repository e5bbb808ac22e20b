/** Decodes a quoted SQL string or name, and keeps the position of each character. */

import type { Block, Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';

/** A decoded literal. The inherited `text` is its content, and the inherited `at` is its place without the quotes. */
export interface Literal extends PlacedWord {
  /** Returns the place in the file of a range of the decoded text. */
  readonly place: (from: number, to: number) => Place;
  /** The place of the literal, including its quotes. */
  readonly whole: Place;
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', 0: '\0', Z: '\x1a' };

/** Decodes a quoted literal as MySQL does, with backslash escapes and doubled quotes. */
export function readLiteral(block: Block, from: number, to: number): Literal {
  const source = block.text.slice(from, to);
  const quote = source[0] ?? '';
  const contentEnd = source.length > 1 && source.endsWith(quote) ? source.length - 1 : source.length;
  let text = '';
  // The offset in the block of each decoded character, and finally that of the content's end.
  const offsets: number[] = [];
  for (let index = 1; index < contentEnd; index++) {
    offsets.push(from + index);
    const character = source[index] ?? '';
    if (character === '\\' && quote !== '`' && index + 1 < contentEnd) {
      index++;
      const escaped = source[index] ?? '';
      text += escapes[escaped] ?? escaped;
    } else {
      if (character === quote) index++;
      text += character;
    }
  }
  offsets.push(from + contentEnd);
  const offset = (index: number) => offsets[Math.min(index, offsets.length - 1)] ?? from;
  return {
    text,
    at: { block, from: offset(0), to: from + contentEnd },
    whole: { block, from, to },
    place: (start, stop) => ({ block, from: offset(start), to: offset(stop) }),
  };
}
