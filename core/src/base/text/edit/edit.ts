/**
 * Builds minimal edits of a YAML file that preserve its comments, quotes, indentation and line ends. A function returns
 * no edits if it cannot make the change safely. Callers pass the edits to `checkEdits`.
 * *Flow style* means brackets or braces, as in `[a, b]`. Offsets count from the start of a `Block`; `absolute` converts
 * them to file offsets.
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

/** Applies non-overlapping edits without checking them. For a user's file, use `checkEdits`. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  return spliced(text, splicesOf(edits));
}

/** Returns whether two edits overlap, so that they cannot be applied together. */
export function editsOverlap(a: Edit, b: Edit): boolean {
  const first = absolute(a.at);
  const second = absolute(b.at);
  return first.from < second.to && second.from < first.to;
}

/**
 * Gives a scalar a new value. A string is written in the scalar's old style if possible. A number or a boolean is
 * unquoted.
 */
export function replaceScalar(node: ScalarNode, value: string | number | boolean): readonly Edit[] {
  const { block, from, to } = node;
  const edit = (newText: string): readonly Edit[] => [
    ...(node.tag === undefined ? [] : removeTag(node)),
    { at: { block, from, to }, newText },
  ];
  if (typeof value !== 'string') return edit(withSpaceIfNeeded(node, String(value)) + finalLineBreakOf(node));
  switch (node.style) {
    case 'plain':
      return edit(withSpaceIfNeeded(node, stringText(value)));
    case 'double':
      return edit(doubleQuoted(value));
    case 'single': {
      const fitsSingleQuotes = /^[\x20-\x7e\u00a0-\ud7ff]*$/.test(value);
      return edit(fitsSingleQuotes ? `'${value.replaceAll("'", "''")}'` : doubleQuoted(value));
    }
    case 'literal':
    case 'folded':
      return edit(blockScalar(node, value));
  }
}

/** The number of characters before a scalar in which its tag is looked for. An anchor may lie in between. */
const tagSearchLength = 200;

/** Removes the tag before a scalar, such as `!!int`, which forces its type even on a value in quotes. */
export function removeTag({ block, from }: Place): readonly Edit[] {
  const before = block.text.slice(Math.max(0, from - tagSearchLength), from);
  const [match, tag = ''] = /((?:!!\w+|!<[^\s>]+>)[ \t]*)\s*(?:&\S+\s+)?$/.exec(before) ?? [];
  if (match === undefined) return [];
  return [{ at: { block, from: from - match.length, to: from - match.length + tag.length }, newText: '' }];
}

/** Prepends a space if the text replaces an empty scalar. Otherwise the text would touch the dash or colon. */
function withSpaceIfNeeded({ block, from, to }: Place, text: string): string {
  return from === to && /\S/.test(block.text[from - 1] ?? ' ') ? ` ${text}` : text;
}

/**
 * Returns the value as a literal block scalar (`|`) at the old indentation. Quotes a value that does not fit this
 * style.
 */
function blockScalar(node: ScalarNode, value: string): string {
  const { text } = node.block;
  const source = text.slice(node.from, node.to);
  const indentation = /\n( +)\S/.exec(source)?.[1];
  const isPrintable = /^[\t\n\x20-\x7e\u00a0-\ud7ff]*$/.test(value);
  // A value that is empty, starts with a space or a line break, or ends with a blank line is quoted too.
  if (indentation === undefined || !isPrintable || /^[ \n]|\n\n$|^$/.test(value)) {
    return doubleQuoted(value) + finalLineBreakOf(node);
  }
  const chompingIndicator = value.endsWith('\n') ? '' : '-';
  const lines = value.replace(/\n$/, '').split('\n');
  const indentedLines = lines.map((line) => (line === '' ? '' : indentation + line));
  return [`|${chompingIndicator}`, ...indentedLines].join(lineBreakOf(text)) + finalLineBreakOf(node);
}

/** Returns the line break that ends a place, or ''. A block scalar includes that break, so a replacement must keep it. */
function finalLineBreakOf({ block, from, to }: Place): string {
  return to > from && block.text[to - 1] === '\n' ? lineBreakOf(block.text) : '';
}

/** Sets the value of a pair. An old list or map is replaced as a whole. */
export function setValue(map: MapNode, pair: Pair, value: EditValue): readonly Edit[] {
  const oldValue = pair.value;
  if (oldValue?.kind === 'scalar' && isScalarValue(value) && value !== null)
    return replaceScalar(oldValue, value);
  if (hasUnsupportedSyntax(map)) return [];
  const { block } = pair;
  const { text } = block;
  const lineBreak = lineBreakOf(text);
  // The value is rendered under a dummy key, and `x:` is cut off again.
  const lines = pairLines('x', value, columnOf(pair), lineBreak).slice(2);
  const valueText = map.flow ? ` ${flowText(value)}` : lines;
  const keyEnd = localOffset(block, pair.key, pair.key.to);
  const colonLength = /^[ \t]*:/.exec(text.slice(keyEnd, keyEnd + 80))?.[0].length;
  const from = keyEnd + (colonLength ?? 0);
  const edit = (start: number, end: number, newText: string): Edit => ({
    at: { block, from: start, to: end },
    newText,
  });
  if (oldValue === undefined) {
    // The key has no value yet. If the new value starts on a new line, it goes after the comment on the key's line.
    const comment =
      valueText.startsWith(lineBreak) && /^[ \t]+#.*/.exec(text.slice(from, lineEnd(text, from)));
    const at = from + (comment && colonLength !== undefined ? comment[0].length : 0);
    return [edit(at, at, (colonLength === undefined ? ':' : '') + valueText)];
  }
  const to = localOffset(block, oldValue, oldValue.to);
  const finalBreak = finalLineBreakOf({ block, from, to });
  const keyLineEnd = from + text.slice(from, lineEnd(text, from)).trimEnd().length;
  if (to <= keyLineEnd || !/^[ \t]+#/.test(text.slice(from, keyLineEnd)))
    return [edit(from, to, valueText + finalBreak)];
  // A comment follows the key, and the value is on the lines below. Keep the comment in place.
  const textOnKeyLine = valueText.split(lineBreak, 1)[0] ?? '';
  return [
    edit(from, from, textOnKeyLine),
    edit(keyLineEnd, to, valueText.slice(textOnKeyLine.length) + finalBreak),
  ];
}

/** Converts an offset in the block of `place` to an offset in `block`. Both blocks must be of the same file. */
export function localOffset(block: Block, place: Place, offset: number): number {
  return offset + place.block.start - block.start;
}

/** How far to search back from a key for the `?` of YAML's `? key` syntax. An anchor may lie in between. */
const explicitKeySearchLength = 1000;

/** Returns whether a map has explicit keys (`? key`), or is a flow map without braces (`[a: 1]`). Neither is edited. */
function hasUnsupportedSyntax(map: MapNode): boolean {
  if (map.flow && map.block.text[map.from] !== '{') return true;
  return map.pairs.some(({ key }) => {
    // The search is limited, because the line may be the whole file.
    const before = key.block.text.slice(Math.max(0, key.from - explicitKeySearchLength), key.from);
    return /\?[ \t]+(?:\S+[ \t]+)?$/.test(before);
  });
}

/** Adds a key after `previousPair`, or at the end of the map. Keeps the map's indentation or flow style. */
export function insertKey(map: MapNode, key: string, value: EditValue, previousPair?: Pair): readonly Edit[] {
  if (hasUnsupportedSyntax(map)) return [];
  if (map.flow)
    return insertInFlow(map, previousPair ?? map.pairs.at(-1), `${stringText(key)}: ${flowText(value)}`);
  const column = columnOf(map);
  return insertLine(previousPair ?? map, column, pairLines(key, value, column, lineBreakOf(map.block.text)));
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
  if (added.length === 0 || (isMap && hasUnsupportedSyntax(node))) return [];
  if (node.flow) return insertInFlow(node, (isMap ? node.pairs : node.items).at(-1), added.flat().join(', '));
  const lines = added.flatMap((entryLines) =>
    isMap ? entryLines : entryLines.map((line, index) => (index === 0 ? '- ' : '  ') + line),
  );
  const column = columnOf(node);
  return insertLine(node, column, lines.join(lineBreakOf(node.block.text) + ' '.repeat(column)));
}

/**
 * Sets the value at a path of keys, and creates missing maps. Returns no edits if the path leads through a list or a
 * scalar.
 */
export function setPath(map: MapNode, path: readonly string[], value: EditValue): readonly Edit[] {
  const [key, ...rest] = path;
  if (key === undefined) return [];
  const pair = map.pairs.findLast((candidate) => candidate.key.text === key);
  const nested = rest.reduceRight<EditValue>((inner, name) => ({ [name]: inner }), value);
  if (pair === undefined) return insertKey(map, key, nested);
  if (rest.length === 0 || pair.value === undefined) return setValue(map, pair, nested);
  const childMap = asMap(pair.value);
  return childMap === undefined ? [] : setPath(childMap, rest, value);
}

/**
 * Removes a pair with its lines and its trailing comment. Removing the only pair leaves `{}`, so that the parent key
 * does not become null. Returns no edits if unparsed lines below the pair would be left behind.
 */
export function removePair(map: MapNode, pair: Pair): readonly Edit[] {
  const index = map.pairs.indexOf(pair);
  if (index < 0 || hasUnsupportedSyntax(map) || hasUnparsedLines(pair)) return [];
  const { block } = map;
  const { text } = block;
  const edit = (from: number, to: number, newText = ''): readonly Edit[] => [
    { at: { block, from, to }, newText },
  ];
  const to = localOffset(block, pair, pair.to);
  if (map.pairs.length === 1 && !map.flow) {
    const parentKeyLine = keyAbove(map);
    if (parentKeyLine === undefined)
      return edit(map.from, to, `{}${finalLineBreakOf({ block, from: map.from, to })}`);
    return [
      ...edit(parentKeyLine.valueAt, parentKeyLine.valueAt, ' {}'),
      ...removeLines(block, map.from, to),
    ];
  }
  if (map.flow) {
    const previous = map.pairs[index - 1];
    const next = map.pairs[index + 1];
    return next === undefined ? edit(previous?.to ?? pair.from, to) : edit(pair.from, next.from);
  }
  const from = localOffset(block, pair, pair.from);
  const end = nextLineStart(text, to);
  // The first key of a list item shares its line with the dash. Keep the dash for the next key.
  if (/\S/.test(text.slice(lineStartAfterBom(text, from), from)))
    return edit(from, end + indentOf(text, end, lineEnd(text, end)));
  return removeLines(block, from, to);
}

/**
 * Returns whether the parser skipped lines that are indented under this key. It skips broken or too deeply nested YAML.
 */
function hasUnparsedLines({ block: { text }, key, from, to, value }: Pair): boolean {
  if (value !== undefined) return false;
  return (
    key.from === from && indentBelow(text, nextLineStart(text, to)) > from - lineStartAfterBom(text, from)
  );
}

/** Returns the indentation of the next line that is neither empty nor a comment, or -1 if there is none. */
function indentBelow(text: string, from: number): number {
  for (let lineOffset = from; lineOffset < text.length; lineOffset = lineEnd(text, lineOffset) + 1) {
    const end = lineEnd(text, lineOffset);
    if (!/^\s*(?:#|$)/.test(text.slice(lineOffset, end))) return indentOf(text, lineOffset, end);
  }
  return -1;
}

/** Removes the whole lines that contain the range `[from, to)`. */
export function removeLines(block: Block, from: number, to: number): readonly Edit[] {
  const { text } = block;
  const start = lineStartAfterBom(text, from);
  const end = nextLineStart(text, to);
  const endsWithoutLineBreak = end === text.length && !text.endsWith('\n');
  // The last line has no line break of its own, so the one before it is removed.
  return [
    { at: { block, from: endsWithoutLineBreak ? Math.max(0, start - 1) : start, to: end }, newText: '' },
  ];
}

/** Inserts text after the entry `previous` of a flow collection, or as its only content if there is no such entry. */
function insertInFlow(
  node: MapNode | SequenceNode,
  previous: YamlNode | Pair | undefined,
  added: string,
): Edit[] {
  const { block } = node;
  const from = previous === undefined ? node.from + 1 : previous.to;
  const space = node.kind === 'map' ? ' ' : '';
  if (previous === undefined)
    return [{ at: { block, from, to: node.to - 1 }, newText: space + added + space }];
  return [{ at: { block, from, to: from }, newText: `, ${added}` }];
}

/**
 * Inserts lines below a node. Returns no edits if more deeply indented lines follow, which the parser must have
 * skipped. The insertion would give them a different parent.
 */
function insertLine(node: MapNode | SequenceNode | Pair, column: number, lines: string): readonly Edit[] {
  const { block } = node;
  const lineBreak = lineBreakOf(block.text);
  const from = nextLineStart(block.text, node.to);
  if (indentBelow(block.text, from) > column) return [];
  const breakBefore = from > 0 && block.text[from - 1] !== '\n' ? lineBreak : '';
  const breakAfter = breakBefore === '' ? lineBreak : '';
  return [{ at: { block, from, to: from }, newText: breakBefore + ' '.repeat(column) + lines + breakAfter }];
}

/** Returns the start of the line after the offset `to`, or `to` itself if it follows a line break. */
export function nextLineStart(text: string, to: number): number {
  if (to > 0 && text[to - 1] === '\n') return to;
  return Math.min(text.length, lineEnd(text, to) + 1);
}

export function columnOf({ block, from }: Place): number {
  return from - lineStartAfterBom(block.text, from);
}

/** Returns the start of the line that contains `offset`, after any byte order mark. */
function lineStartAfterBom(text: string, offset: number): number {
  const from = lineStart(text, offset);
  return text.charCodeAt(from) === 0xfeff ? from + 1 : from;
}

export function lineBreakOf(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}
