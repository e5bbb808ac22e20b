/** Removes several items of a list, or pairs of a map, at once. */

import type { Edit, MapNode, Place, SequenceNode } from '../tree/node';
import { absolute } from '../tree/place';
import { lineEnd, lineStart } from '../yaml/lexical';
import { behindLine } from './edit';

/**
 * `text` is that of the whole file, and `removed` are items or pairs of `node`. An entry with lines of its own goes with
 * them and the comments on them. Comments between the entries stay.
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
    return gone.map(({ from, to }) =>
      cut(hasDash ? dashLine(text, from) : lineStart(text, from), behindLine(text, to)),
    );
  }
  // Each takes one comma along: that behind it, or at the end of the collection that before it.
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

/** An item may begin on a line below its dash. */
function dashLine(text: string, from: number): number {
  let start = lineStart(text, from);
  while (start > 0 && !/^ *-\s/.test(text.slice(start, from))) start = lineStart(text, start - 1);
  return start;
}
