/** Removes several items of a list, or pairs of a map, at once. */

import type { Edit, MapNode, Place, SequenceNode } from '../tree/node';
import { absolute } from '../tree/place';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { behindLine } from './edit';

/**
 * Returns edits that remove the items or pairs `removed` from `node`. `text` is the whole file. An entry on lines of
 * its own is removed with those lines and with the comment lines directly above it. The comment lines stay if they
 * name a value of the next entry, as `# zone b` does above the first of several stores.
 */
export function removeEntries(
  text: string,
  node: MapNode | SequenceNode,
  removed: ReadonlySet<Place>,
): Edit[] {
  const block = { path: node.block.path, text, start: 0 };
  const all: readonly Place[] = node.kind === 'map' ? node.pairs : node.items;
  const spans = all.map((entry) => ({ ...absolute(entry), isRemoved: removed.has(entry) }));
  const cut = (from: number, to: number): Edit => ({ at: { block, from, to }, newText: '' });
  const gone = spans.filter(({ isRemoved }) => isRemoved);
  if (!node.flow || gone.every(({ from, to }) => standsAlone(text, from, to))) {
    const hasDash = node.kind === 'sequence' && !node.flow;
    const lines = spans.flatMap(({ from, to, isRemoved }, at) => {
      if (!isRemoved) return [];
      const line = hasDash ? dashLine(text, from) : lineStart(text, from);
      const comments = commentsAbove(text, line);
      const next = spans.slice(at + 1).find((span) => !span.isRemoved);
      const isHeading =
        next !== undefined && namesValueOf(text.slice(comments, line), text.slice(next.from, next.to));
      return cut(isHeading ? line : comments, behindLine(text, to));
    });
    // If the last entry had no trailing comma, remove the comma of the new last entry too. JSON forbids it.
    const commaAt = (at: number) =>
      /^[ \t]*,/.test(text.slice(at, lineEnd(text, at))) ? text.indexOf(',', at) : undefined;
    const [last, lastKept] = [spans.at(-1), spans.findLast(({ isRemoved }) => !isRemoved)];
    const comma =
      node.flow && last?.isRemoved && lastKept && commaAt(last.to) === undefined
        ? commaAt(lastKept.to)
        : undefined;
    return comma === undefined ? lines : [cut(comma, comma + 1), ...lines];
  }
  // Remove the comma after each entry, or the comma before it at the end of the collection.
  const lastKept = spans.findLastIndex(({ isRemoved }) => !isRemoved);
  return spans.flatMap(({ from, to, isRemoved }, at) => {
    if (!isRemoved) return [];
    return at < lastKept ? cut(from, spans[at + 1]?.from ?? to) : cut(spans[at - 1]?.to ?? from, to);
  });
}

function standsAlone(text: string, from: number, to: number): boolean {
  return (
    text.slice(lineStart(text, from), from).trim() === '' &&
    /^\s*,?\s*(?:#.*)?\s*$/.test(text.slice(to, lineEnd(text, to)))
  );
}

/** Returns the start of the line that has an item's dash. The item may begin on a later line. */
function dashLine(text: string, from: number): number {
  let start = lineStart(text, from);
  while (start > 0 && !/^ *-\s/.test(text.slice(start, from))) start = lineStart(text, start - 1);
  return start;
}

/** Returns the start of the comment lines directly above a line that are indented like it, or else the start of the line. */
function commentsAbove(text: string, line: number): number {
  const comment = `${' '.repeat(indentOf(text, line, lineEnd(text, line)))}#`;
  let start = line;
  while (start > 0 && text.startsWith(comment, lineStart(text, start - 1)))
    start = lineStart(text, start - 1);
  return start;
}

/** Returns whether a comment has a word that is a value in the text of an entry. */
function namesValueOf(comment: string, entry: string): boolean {
  const words = new Set(comment.match(/[\w.-]+/g));
  return [...entry.matchAll(/: +["']?([\w.-]+)/g)].some(([, value = '']) => words.has(value));
}
