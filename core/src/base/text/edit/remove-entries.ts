/** Removes several entries of a YAML collection at once. An entry is an item of a list or a pair of a map. */

import type { Edit, MapNode, Place, SequenceNode } from '../tree/node';
import { absolute } from '../tree/place';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { nextLineStart } from './edit';

/**
 * Returns edits that remove the entries `removed` from `node`. `text` is the whole file. If an entry has its own lines,
 * those lines are removed, along with the comment directly above. The exception is a comment that mentions a value of
 * the next remaining entry. It is kept as a likely heading, like `# zone b` above several stores.
 */
export function removeEntries(
  text: string,
  node: MapNode | SequenceNode,
  removed: ReadonlySet<Place>,
): Edit[] {
  const block = { path: node.block.path, text, start: 0 };
  const entries: readonly Place[] = node.kind === 'map' ? node.pairs : node.items;
  const spans = entries.map((entry) => ({ ...absolute(entry), isRemoved: removed.has(entry) }));
  const cut = (from: number, to: number): Edit => ({ at: { block, from, to }, newText: '' });
  const removedSpans = spans.filter(({ isRemoved }) => isRemoved);
  if (!node.flow || removedSpans.every(({ from, to }) => standsAlone(text, from, to))) {
    const hasDash = node.kind === 'sequence' && !node.flow;
    const lineRemovals = spans.flatMap(({ from, to, isRemoved }, index) => {
      if (!isRemoved) return [];
      const entryLineStart = hasDash ? dashLineStart(text, from) : lineStart(text, from);
      const commentsStart = commentsAbove(text, entryLineStart);
      const next = spans.slice(index + 1).find((span) => !span.isRemoved);
      const isHeading =
        next !== undefined &&
        mentionsValueOf(text.slice(commentsStart, entryLineStart), text.slice(next.from, next.to));
      return cut(isHeading ? entryLineStart : commentsStart, nextLineStart(text, to));
    });
    // If the last entry is removed and had no trailing comma, remove the comma after the new last entry too. JSON
    // forbids a trailing comma.
    const commaAfter = (offset: number) =>
      /^[ \t]*,/.test(text.slice(offset, lineEnd(text, offset))) ? text.indexOf(',', offset) : undefined;
    const [last, lastKept] = [spans.at(-1), spans.findLast(({ isRemoved }) => !isRemoved)];
    const danglingComma =
      node.flow && last?.isRemoved && lastKept && commaAfter(last.to) === undefined
        ? commaAfter(lastKept.to)
        : undefined;
    return danglingComma === undefined
      ? lineRemovals
      : [cut(danglingComma, danglingComma + 1), ...lineRemovals];
  }
  // The entries share lines, as in `[a, b, c]`. Remove each with the comma after it, or with the comma before it if
  // no entry remains after it.
  const lastKeptIndex = spans.findLastIndex(({ isRemoved }) => !isRemoved);
  return spans.flatMap(({ from, to, isRemoved }, index) => {
    if (!isRemoved) return [];
    return index < lastKeptIndex
      ? cut(from, spans[index + 1]?.from ?? to)
      : cut(spans[index - 1]?.to ?? from, to);
  });
}

/** Returns whether a range shares its lines with nothing but a trailing comma and a comment. */
function standsAlone(text: string, from: number, to: number): boolean {
  return (
    text.slice(lineStart(text, from), from).trim() === '' &&
    /^\s*,?\s*(?:#.*)?\s*$/.test(text.slice(to, lineEnd(text, to)))
  );
}

/** Returns the start of the line that has an item's dash. The item may begin on a later line. */
function dashLineStart(text: string, from: number): number {
  let start = lineStart(text, from);
  while (start > 0 && !/^ *-\s/.test(text.slice(start, from))) start = lineStart(text, start - 1);
  return start;
}

/**
 * Returns the start of the comment lines that are directly above an entry and indented like it. Returns
 * `entryLineStart` if there are none.
 */
function commentsAbove(text: string, entryLineStart: number): number {
  const commentPrefix = `${' '.repeat(indentOf(text, entryLineStart, lineEnd(text, entryLineStart)))}#`;
  let start = entryLineStart;
  while (start > 0 && text.startsWith(commentPrefix, lineStart(text, start - 1)))
    start = lineStart(text, start - 1);
  return start;
}

/** Returns whether the comment mentions one of the entry's values, such as the `b` of `zone: b`. */
function mentionsValueOf(comment: string, entry: string): boolean {
  const words = new Set(comment.match(/[\w.-]+/g));
  return [...entry.matchAll(/: +["']?([\w.-]+)/g)].some(([, value = '']) => words.has(value));
}
