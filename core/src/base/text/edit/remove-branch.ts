import type { Edit, MapNode, Pair, SequenceNode } from '../tree/node';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { localOffset, nextLineStart, removeLines, removePair } from './edit';
import { type KeyLine, keyAbove, keyLineAbove } from './key-above';

/**
 * Removes a pair, and any parent keys that become empty, such as the `config:` of an instance. A parent key with a
 * comment or an anchor stays, and gets `{}` as its value.
 */
export function removeBranch(map: MapNode, pair: Pair): readonly Edit[] {
  const pairRemoval = removePair(map, pair);
  if (pairRemoval.length === 0) return pairRemoval;
  const { block } = map;
  const { text } = block;
  const to = localOffset(block, pair, pair.to);
  // Walk up through the parent keys that lose their only content. A key is `bare` if it has no comment, anchor or
  // list dash, so that its line can be removed. `from` is the start of the outermost line to remove.
  let emptiedParent = map.pairs.length === 1 && !map.flow ? keyAbove(map) : undefined;
  let from: number | undefined;
  while (emptiedParent?.bare === true) {
    from = emptiedParent.from;
    if (!isOnlyKey(text, emptiedParent, to)) return removeLines(block, from, to);
    if (emptiedParent.column === 0) break;
    emptiedParent = keyLineAbove(text, emptiedParent.from, emptiedParent.column);
    if (emptiedParent === undefined) return pairRemoval;
  }
  if (from === undefined) return pairRemoval;
  const lineRemoval = removeLines(block, from, to);
  if (emptiedParent === undefined || emptiedParent.bare) return lineRemoval;
  // The walk stopped at a parent key that must stay, so that key gets `{}` as its value.
  return [
    { at: { block, from: emptiedParent.valueAt, to: emptiedParent.valueAt }, newText: ' {}' },
    ...lineRemoval,
  ];
}

/** Removes an item of a list that has others. The comments above and below its lines stay. */
export function removeItem({ block, flow, items }: SequenceNode, index: number): readonly Edit[] {
  const [previous, item, next] = [items[index - 1], items[index], items[index + 1]];
  if (item === undefined) return [];
  const { text } = block;
  if (flow) {
    // Only the item and one comma go, because a comment may stand between two items.
    const comma = next && /^\s*,[ \t]*/.exec(text.slice(item.to));
    const from = next ? item.from : (previous?.to ?? item.from);
    if (!next && text.slice(from, item.from).includes('#'))
      return [{ at: { block, from: item.from, to: item.to }, newText: '' }];
    return [{ at: { block, from, to: item.to + (comma?.[0].length ?? 0) }, newText: '' }];
  }
  // The dash may stand on a line of its own.
  let from = lineStart(text, item.from);
  while (from > 0 && !/^ *-(?:\s|$)/.test(text.slice(from, lineEnd(text, from))))
    from = lineStart(text, from - 1);
  return removeLines(block, from, item.to);
}

/** Returns whether a key, whose value ends at `to`, is the only key of its map. */
function isOnlyKey(text: string, { from, column }: KeyLine, to: number): boolean {
  // The nearest line above and the nearest line below, ignoring comments, must both be indented less than the key. In
  // the line above, list dashes count as indentation.
  for (let end = from - 1; end >= 0; end = lineStart(text, end) - 1) {
    const line = text.slice(lineStart(text, end), end);
    if (/^\s*(?:#|$)/.test(line)) continue;
    if ((/^ *(?:- +)*/.exec(line)?.[0].length ?? 0) >= column) return false;
    break;
  }
  for (let start = nextLineStart(text, to); start < text.length; start = lineEnd(text, start) + 1) {
    const end = lineEnd(text, start);
    if (!/^\s*(?:#|$)/.test(text.slice(start, end))) return indentOf(text, start, end) < column;
  }
  return true;
}
