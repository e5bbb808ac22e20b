/** Combines successive rounds of edits into one list of edits to the original text. */
import type { Edit } from '../tree/node';
import { splicesOf } from './splice';

/** A range of the original text that is still present, or an inserted string. */
type Piece = { readonly from: number; readonly to: number } | string;

/**
 * Returns edits to `text` with the effect of all `rounds`. Each round applies to the result of the round before. The
 * edits of one round must not overlap.
 */
export function composeEdits(path: string, text: string, rounds: readonly (readonly Edit[])[]): Edit[] {
  const block = { path, text, start: 0 };
  const pieces = rounds.reduce(edited, [{ from: 0, to: text.length }]);
  const edits: Edit[] = [];
  let at = 0;
  let newText = '';
  for (const piece of [...pieces, { from: text.length, to: text.length }]) {
    if (typeof piece === 'string') {
      newText += piece;
      continue;
    }
    if (piece.from > at || newText !== '') edits.push({ at: { block, from: at, to: piece.from }, newText });
    at = piece.to;
    newText = '';
  }
  return edits;
}

function edited(pieces: readonly Piece[], edits: readonly Edit[]): Piece[] {
  const result: Piece[] = [];
  let at = 0;
  for (const { from, to, newText } of splicesOf(edits)) {
    result.push(...between(pieces, at, from), newText);
    at = to;
  }
  return [...result, ...between(pieces, at, Number.POSITIVE_INFINITY)];
}

/** Returns the pieces that make up the range `[from, to)` of the edited text. */
function between(pieces: readonly Piece[], from: number, to: number): Piece[] {
  let start = 0;
  return pieces.flatMap((piece): Piece[] => {
    const length = typeof piece === 'string' ? piece.length : piece.to - piece.from;
    const first = Math.max(0, from - start);
    const last = Math.min(length, to - start);
    start += length;
    if (first >= last) return [];
    if (typeof piece === 'string') return [piece.slice(first, last)];
    return [{ from: piece.from + first, to: piece.from + last }];
  });
}
