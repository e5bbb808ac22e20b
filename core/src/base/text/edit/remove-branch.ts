import type { Edit, MapNode, Pair } from '../tree/node';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { behindLine, localOffset, removeLines, removePair } from './edit';
import { type KeyLine, keyAbove, keyLineAbove } from './key-above';

/**
 * Removes a pair, and any parent keys that become empty, such as the `config:` of an instance. A parent key with a
 * comment or an anchor stays, with an empty map.
 */
export function removeBranch(map: MapNode, pair: Pair): readonly Edit[] {
  const alone = removePair(map, pair);
  if (alone.length === 0) return alone;
  const { block } = map;
  const { text } = block;
  const to = localOffset(block, pair, pair.to);
  let emptied = map.pairs.length === 1 && !map.flow ? keyAbove(map) : undefined;
  let from: number | undefined;
  while (emptied?.bare === true) {
    from = emptied.from;
    if (!isAlone(text, emptied, to)) return removeLines(block, from, to);
    if (emptied.column === 0) break;
    emptied = keyLineAbove(text, emptied.from, emptied.column);
    if (emptied === undefined) return alone;
  }
  if (from === undefined) return alone;
  const lines = removeLines(block, from, to);
  if (emptied?.bare !== false) return lines;
  return [{ at: { block, from: emptied.valueAt, to: emptied.valueAt }, newText: ' {}' }, ...lines];
}

/** Returns whether a key, whose value ends at `to`, is the only key of its map. */
function isAlone(text: string, { from, column }: KeyLine, to: number): boolean {
  for (let end = from - 1; end >= 0; end = lineStart(text, end) - 1) {
    const line = text.slice(lineStart(text, end), end);
    if (/^\s*(?:#|$)/.test(line)) continue;
    if ((/^ *(?:- +)*/.exec(line)?.[0].length ?? 0) >= column) return false;
    break;
  }
  for (let start = behindLine(text, to); start < text.length; start = lineEnd(text, start) + 1) {
    const end = lineEnd(text, start);
    if (!/^\s*(?:#|$)/.test(text.slice(start, end))) return indentOf(text, start, end) < column;
  }
  return true;
}
