/**
 * Builds minimal edits of a YAML file, which preserve comments, quotes, indentation and line ends. Callers pass the
 * edits to `checkEdits`.
 */

import type { Block, Edit, MapNode, Pair, Place, ScalarNode, SequenceNode, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { asMap } from '../tree/walk';
import { indentOf, lineEnd, lineStart } from '../yaml/lexical';
import { keyAbove } from './key-above';
import {
  doubleQuoted,
  type EditValue,
  flowText,
  isScalarValue,
  itemLines,
  pairLines,
  stringText,
} from './render';
import { spliced, splicesOf } from './splice';

/** Returns the text after edits that do not overlap. Nothing is checked: edits of a user's file go through `checkEdits`. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  return spliced(text, splicesOf(edits));
}

/** Returns whether two edits overlap, so that they cannot be applied together. */
export function editsOverlap(a: Edit, b: Edit): boolean {
  const first = absolute(a.at);
  const second = absolute(b.at);
  return first.from < second.to && second.from < first.to;
}

/** Gives a scalar a new value. A string keeps the quotes that it has; numbers and booleans lose them. */
export function replaceScalar(node: ScalarNode, value: string | number | boolean): readonly Edit[] {
  const { block, from, to } = node;
  const edit = (newText: string): readonly Edit[] => [{ at: { block, from, to }, newText }];
  if (typeof value !== 'string') return edit(spaced(node, String(value)) + lastBreak(node));
  switch (node.style) {
    case 'plain':
      return edit(spaced(node, stringText(value)));
    case 'double':
      return edit(doubleQuoted(value));
    case 'single': {
      const fits = /^[\x20-\x7e\u00a0-\ud7ff]*$/.test(value);
      return edit(fits ? `'${value.replaceAll("'", "''")}'` : doubleQuoted(value));
    }
    case 'literal':
    case 'folded':
      return edit(blockScalar(node, value));
  }
}

/** Prepends a space if the text replaces an empty scalar, which is placed directly after its dash or colon. */
function spaced({ block, from, to }: Place, text: string): string {
  return from === to && /\S/.test(block.text[from - 1] ?? ' ') ? ` ${text}` : text;
}

/** Returns the value as a literal block scalar at the old indentation, or in quotes if a block cannot represent it. */
function blockScalar(node: ScalarNode, value: string): string {
  const { text } = node.block;
  const source = text.slice(node.from, node.to);
  const content = /\n( +)\S/.exec(source)?.[1];
  const printable = /^[\t\n\x20-\x7e\u00a0-\ud7ff]*$/.test(value);
  if (content === undefined || !printable || /^[ \n]|\n\n$|^$/.test(value)) {
    return doubleQuoted(value) + lastBreak(node);
  }
  const chomp = value.endsWith('\n') ? '' : '-';
  const lines = value.replace(/\n$/, '').split('\n');
  const written = lines.map((line) => (line === '' ? '' : content + line));
  return [`|${chomp}`, ...written].join(lineBreakOf(text)) + lastBreak(node);
}

/** Returns the line break that ends a place, or ''. A block scalar includes that break, so a replacement must keep it. */
function lastBreak({ block, from, to }: Place): string {
  return to > from && block.text[to - 1] === '\n' ? lineBreakOf(block.text) : '';
}

/** Sets the value of a pair. An old list or map is replaced as a whole. */
export function setValue(map: MapNode, pair: Pair, value: EditValue): readonly Edit[] {
  const old = pair.value;
  if (old?.kind === 'scalar' && isScalarValue(value) && value !== null) return replaceScalar(old, value);
  if (isUnusual(map)) return [];
  const { block } = pair;
  const { text } = block;
  const lineBreak = lineBreakOf(text);
  const lines = pairLines('x', value, columnOf(pair), lineBreak).slice(2);
  const fresh = map.flow ? ` ${flowText(value)}` : lines;
  const keyTo = localOffset(block, pair.key, pair.key.to);
  const colon = /^[ \t]*:/.exec(text.slice(keyTo, keyTo + 80))?.[0].length;
  const from = keyTo + (colon ?? 0);
  const edit = (start: number, end: number, newText: string): Edit => ({
    at: { block, from: start, to: end },
    newText,
  });
  if (old === undefined) {
    // New lines are inserted below a comment that follows the key.
    const comment = fresh.startsWith(lineBreak) && /^[ \t]+#.*/.exec(text.slice(from, lineEnd(text, from)));
    const at = from + (comment && colon !== undefined ? comment[0].length : 0);
    return [edit(at, at, (colon === undefined ? ':' : '') + fresh)];
  }
  const to = localOffset(block, old, old.to);
  const ends = lastBreak({ block, from, to });
  const headTo = from + text.slice(from, lineEnd(text, from)).trimEnd().length;
  if (to <= headTo || !/^[ \t]+#/.test(text.slice(from, headTo))) return [edit(from, to, fresh + ends)];
  // A comment follows the key, and the value is on the lines below. Keep the comment in place.
  const head = fresh.split(lineBreak, 1)[0] ?? '';
  return [edit(from, from, head), edit(headTo, to, fresh.slice(head.length) + ends)];
}

/** Converts an offset in the block of `place` to an offset in `block`. Both blocks must be of the same file. */
export function localOffset(block: Block, place: Place, offset: number): number {
  return offset + place.block.start - block.start;
}

/** How many characters before a key are searched for a `?`. An anchor may lie in between. */
const longestAnchor = 1000;

/** Returns whether a map has `? key` entries or lacks its braces (`[a: 1]`). Such rare maps are not edited. */
function isUnusual(map: MapNode): boolean {
  if (map.flow && map.block.text[map.from] !== '{') return true;
  return map.pairs.some(({ key }) => {
    // Do not search from the start of the line, because one line may be the whole file.
    const before = key.block.text.slice(Math.max(0, key.from - longestAnchor), key.from);
    return /\?[ \t]+(?:\S+[ \t]+)?$/.test(before);
  });
}

/** Adds a key after the pair `behind`, or at the end of the map. Keeps the map's indentation or flow style. */
export function insertKey(map: MapNode, key: string, value: EditValue, behind?: Pair): readonly Edit[] {
  if (isUnusual(map)) return [];
  if (map.flow)
    return insertInFlow(map, behind ?? map.pairs.at(-1), `${stringText(key)}: ${flowText(value)}`);
  const column = columnOf(map);
  return insertLine(behind ?? map, column, pairLines(key, value, column, lineBreakOf(map.block.text)));
}

/** Adds an item at the end of a list. */
export function insertItem(list: SequenceNode, value: EditValue): readonly Edit[] {
  if (list.flow) return insertInFlow(list, list.items.at(-1), flowText(value));
  const column = columnOf(list);
  return insertLine(list, column, itemLines(value, column, lineBreakOf(list.block.text)));
}

/** Appends items or pairs, each given as lines of YAML. For a flow collection, each must be in flow style. */
export function appendYaml(
  node: MapNode | SequenceNode,
  added: readonly (readonly string[])[],
): readonly Edit[] {
  const isMap = node.kind === 'map';
  if (added.length === 0 || (isMap && isUnusual(node))) return [];
  if (node.flow) return insertInFlow(node, (isMap ? node.pairs : node.items).at(-1), added.flat().join(', '));
  const lines = added.flatMap((own) =>
    isMap ? own : own.map((line, at) => (at === 0 ? '- ' : '  ') + line),
  );
  const column = columnOf(node);
  return insertLine(node, column, lines.join(lineBreakOf(node.block.text) + ' '.repeat(column)));
}

/** Sets the value at a path of keys, and creates missing maps. Returns no edits if a list or a scalar is on the path. */
export function setPath(map: MapNode, path: readonly string[], value: EditValue): readonly Edit[] {
  const [key, ...rest] = path;
  if (key === undefined) return [];
  const pair = map.pairs.findLast((candidate) => candidate.key.text === key);
  const nested = rest.reduceRight<EditValue>((inner, name) => ({ [name]: inner }), value);
  if (pair === undefined) return insertKey(map, key, nested);
  if (rest.length === 0 || pair.value === undefined) return setValue(map, pair, nested);
  const below = asMap(pair.value);
  return below === undefined ? [] : setPath(below, rest, value);
}

/**
 * Removes a pair with its lines and its trailing comment. Removing the only pair leaves `{}`, so that the parent key
 * does not become null. Returns no edits if unparsed lines below the pair would be left behind.
 */
export function removePair(map: MapNode, pair: Pair): readonly Edit[] {
  const index = map.pairs.indexOf(pair);
  if (index < 0 || isUnusual(map) || hasUnread(pair)) return [];
  const { block } = map;
  const { text } = block;
  const edit = (from: number, to: number, newText = ''): readonly Edit[] => [
    { at: { block, from, to }, newText },
  ];
  const to = localOffset(block, pair, pair.to);
  if (map.pairs.length === 1 && !map.flow) {
    const above = keyAbove(map);
    if (above === undefined) return edit(map.from, to, `{}${lastBreak({ block, from: map.from, to })}`);
    return [...edit(above.valueAt, above.valueAt, ' {}'), ...removeLines(block, map.from, to)];
  }
  if (map.flow) {
    const before = map.pairs[index - 1];
    const next = map.pairs[index + 1];
    return next === undefined ? edit(before?.to ?? pair.from, to) : edit(pair.from, next.from);
  }
  const from = localOffset(block, pair, pair.from);
  const end = behindLine(text, to);
  // The first key of a list item shares its line with the dash. Keep the dash for the next key.
  if (/\S/.test(text.slice(lineFrom(text, from), from)))
    return edit(from, end + indentOf(text, end, lineEnd(text, end)));
  return removeLines(block, from, to);
}

/** Returns whether a key has no parsed value but has deeper lines below it, which are broken or nested too deeply. */
function hasUnread({ block: { text }, key, from, to, value }: Pair): boolean {
  if (value !== undefined) return false;
  return key.from === from && indentBelow(text, behindLine(text, to)) > from - lineFrom(text, from);
}

/** Returns the indentation of the next line that is neither empty nor a comment, or -1 if there is none. */
function indentBelow(text: string, from: number): number {
  for (let at = from; at < text.length; at = lineEnd(text, at) + 1) {
    const end = lineEnd(text, at);
    if (!/^\s*(?:#|$)/.test(text.slice(at, end))) return indentOf(text, at, end);
  }
  return -1;
}

/** Removes the whole lines that contain the range `[from, to)`. */
export function removeLines(block: Block, from: number, to: number): readonly Edit[] {
  const { text } = block;
  const start = lineFrom(text, from);
  const end = behindLine(text, to);
  const ofLastLine = end === text.length && !text.endsWith('\n');
  return [{ at: { block, from: ofLastLine ? Math.max(0, start - 1) : start, to: end }, newText: '' }];
}

function insertInFlow(
  node: MapNode | SequenceNode,
  last: YamlNode | Pair | undefined,
  added: string,
): Edit[] {
  const { block } = node;
  const from = last === undefined ? node.from + 1 : last.to;
  const space = node.kind === 'map' ? ' ' : '';
  if (last === undefined) return [{ at: { block, from, to: node.to - 1 }, newText: space + added + space }];
  return [{ at: { block, from, to: from }, newText: `, ${added}` }];
}

/** Inserts lines below a node. Returns no edits if deeper, unparsed lines follow, because their parent would change. */
function insertLine(node: MapNode | SequenceNode | Pair, column: number, lines: string): readonly Edit[] {
  const { block } = node;
  const lineBreak = lineBreakOf(block.text);
  const from = behindLine(block.text, node.to);
  if (indentBelow(block.text, from) > column) return [];
  const lead = from > 0 && block.text[from - 1] !== '\n' ? lineBreak : '';
  const tail = lead === '' ? lineBreak : '';
  return [{ at: { block, from, to: from }, newText: lead + ' '.repeat(column) + lines + tail }];
}

/** Returns the start of the line after the offset `to`, or `to` itself if it follows a line break. */
export function behindLine(text: string, to: number): number {
  if (to > 0 && text[to - 1] === '\n') return to;
  return Math.min(text.length, lineEnd(text, to) + 1);
}

function columnOf({ block, from }: Place): number {
  return from - lineFrom(block.text, from);
}

/** Returns the start of the line that contains `at`, after any byte order mark. */
function lineFrom(text: string, at: number): number {
  const from = lineStart(text, at);
  return text.charCodeAt(from) === 0xfeff ? from + 1 : from;
}

export function lineBreakOf(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}
