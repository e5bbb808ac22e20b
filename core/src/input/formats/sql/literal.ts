/** Decodes a quoted SQL string or name, and keeps the position of each character. */

import type { Block, Place } from '../../../base/text/tree/node';
import type { PlacedWord } from '../../cluster/placement';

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
  const end = source.length > 1 && source.endsWith(quote) ? source.length - 1 : source.length;
  let text = '';
  const offsets: number[] = [];
  for (let at = 1; at < end; at++) {
    offsets.push(from + at);
    const letter = source[at] ?? '';
    if (letter === '\\' && quote !== '`' && at + 1 < end) {
      at++;
      const escaped = source[at] ?? '';
      text += escapes[escaped] ?? escaped;
    } else {
      if (letter === quote) at++;
      text += letter;
    }
  }
  offsets.push(from + end);
  const offset = (index: number) => offsets[Math.min(index, offsets.length - 1)] ?? from;
  return {
    text,
    at: { block, from: offset(0), to: from + end },
    whole: { block, from, to },
    place: (start, stop) => ({ block, from: offset(start), to: offset(stop) }),
  };
}
