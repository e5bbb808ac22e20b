/** Combines successive rounds of edits into one list of edits to the original text. */
import type { Edit } from '../tree/node';
import { splicesOf } from './splice';

/** A part of the edited text: either a range of the original text that is still present, or an inserted string. */
type Segment = { readonly from: number; readonly to: number } | string;

/**
 * Returns edits to `text` with the effect of all `rounds`. Each round applies to the result of the round before. The
 * edits of one round must not overlap.
 */
export function composeEdits(path: string, text: string, rounds: readonly (readonly Edit[])[]): Edit[] {
  const block = { path, text, start: 0 };
  const segments = rounds.reduce(applyRound, [{ from: 0, to: text.length }]);
  const edits: Edit[] = [];
  let previousEnd = 0;
  let newText = '';
  // Each gap between two original ranges becomes an edit. The empty range at the end closes the last gap.
  for (const segment of [...segments, { from: text.length, to: text.length }]) {
    if (typeof segment === 'string') {
      newText += segment;
      continue;
    }
    if (segment.from > previousEnd || newText !== '')
      edits.push({ at: { block, from: previousEnd, to: segment.from }, newText });
    previousEnd = segment.to;
    newText = '';
  }
  return edits;
}

/** Returns the segments of the text after one more round of edits. */
function applyRound(segments: readonly Segment[], edits: readonly Edit[]): Segment[] {
  const result: Segment[] = [];
  let previousEnd = 0;
  for (const { from, to, newText } of splicesOf(edits)) {
    result.push(...sliceSegments(segments, previousEnd, from), newText);
    previousEnd = to;
  }
  return [...result, ...sliceSegments(segments, previousEnd, Number.POSITIVE_INFINITY)];
}

/** Returns the segments that make up the range `[from, to)` of the edited text. */
function sliceSegments(segments: readonly Segment[], from: number, to: number): Segment[] {
  let segmentStart = 0;
  return segments.flatMap((segment): Segment[] => {
    const length = typeof segment === 'string' ? segment.length : segment.to - segment.from;
    const sliceFrom = Math.max(0, from - segmentStart);
    const sliceTo = Math.min(length, to - segmentStart);
    segmentStart += length;
    if (sliceFrom >= sliceTo) return [];
    if (typeof segment === 'string') return [segment.slice(sliceFrom, sliceTo)];
    return [{ from: segment.from + sliceFrom, to: segment.from + sliceTo }];
  });
}
