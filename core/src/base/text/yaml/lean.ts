/**
 * The lean reader: a parser for ordinary YAML. Before the JIT has warmed up, it is about thirty times as fast as the
 * full parser (the `yaml` package). A property test checks that the full parser agrees with every tree it returns.
 * - Supported: indented maps and lists, literal scalars (`|`), one-line scalars, and one-line `[…]` and `{…}`.
 * - Left to the full parser, by returning undefined: anchors, aliases, tags, tabs, folded scalars, escapes, other
 *   multi-line values, `- -`, `? key`, repeated keys, unusual characters in keys, and possible errors.
 */

import { limits } from '../tree/limits';
import type { Block, MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from '../tree/node';
import { markedIfTemplate, readFlow, scalarOf } from './lean-flow';
import {
  emptyLine,
  lineRest,
  lineToBracket,
  matchEnd,
  printableLine,
  wholeLinePattern,
} from './lean-patterns';
import { indentOf, isEmptyLine, lineEnd } from './lexical';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

type OpenMap = Omit<Mutable<MapNode>, 'pairs'> & { readonly pairs: Mutable<Pair>[] };
type OpenList = Omit<Mutable<SequenceNode>, 'items'> & { readonly items: YamlNode[] };

/** A stack frame for a map or list that is still being read. Its keys or dashes start at `column`. */
interface Frame {
  readonly column: number;
  readonly depth: number;
  readonly parent: Frame | undefined;
  /** The key-value pair that has this collection as its value. */
  readonly owner: Mutable<Pair> | undefined;
  readonly map: OpenMap | undefined;
  readonly list: OpenList | undefined;
  /** The offset after the last dash or colon, if it has no value yet. Deeper lines then become its value. */
  pending: number | undefined;
  /** The keys of a large map, as a set, because a linear search for duplicates would be slow. */
  keys: Set<string> | undefined;
}

/** Longer keys are left to the full parser, which refuses those above 1,024 characters. */
const maxKeyLength = 1000;

/** Parses a block that holds one indented map or list. Returns undefined if the block needs the full parser. */
export function readLean(block: Block): MapNode | SequenceNode | undefined {
  return new LeanReader(block).read();
}

class LeanReader {
  private readonly text: string;
  private top: Frame | undefined;
  private root: MapNode | SequenceNode | undefined;

  constructor(private readonly block: Block) {
    this.text = block.text;
  }

  read(): MapNode | SequenceNode | undefined {
    const { text } = this;
    for (let at = 0; at < text.length; ) {
      const next = isEmptyLine(text, at) ? matchEnd(emptyLine, text, at) : this.readLine(at);
      if (next === undefined) return undefined;
      at = next;
    }
    while (this.top !== undefined) this.close(this.top);
    return this.root;
  }

  /** Reads a line with content. Returns the offset of the next line, or undefined if the line is not supported. */
  private readLine(at: number): number | undefined {
    wholeLinePattern.lastIndex = at;
    const lineMatch = wholeLinePattern.exec(this.text);
    if (lineMatch !== null) {
      const [lineText, indent = '', dash = '', key, colon = '', quoted, literal, plain] = lineMatch;
      const head = this.readHead(at, indent.length, dash.length, key, colon.length);
      if (head === undefined) return undefined;
      const next = at + lineText.length;
      if (literal !== undefined) {
        const scalar = readLiteral(this.block, head.valueAt, next, head.frame.column);
        setValue(head, scalar);
        return scalar?.to;
      }
      const source = quoted ?? plain;
      if (source !== undefined) setValue(head, scalarOf(this.block, head.valueAt, source));
      return next;
    }
    lineToBracket.lastIndex = at;
    const bracketMatch = lineToBracket.exec(this.text);
    if (bracketMatch === null) return undefined;
    const [, indent = '', dash = '', key, colon = ''] = bracketMatch;
    const head = this.readHead(at, indent.length, dash.length, key, colon.length);
    const value = head && readFlow(this.block, head.valueAt);
    if (head === undefined || value === undefined) return undefined;
    setValue(head, value);
    return matchEnd(lineRest, this.text, value.to);
  }

  /**
   * Reads the part of a line before its value: opens and closes collections, and adds the key. The lengths include
   * the spaces after the dash and the colon, and are 0 if the line has none.
   */
  private readHead(
    at: number,
    column: number,
    dashLength: number,
    key: string | undefined,
    colonLength: number,
  ): LineHead | undefined {
    let from = at + column;
    let frame = this.frameFor(column, dashLength > 0, from);
    if (frame === undefined) return undefined;
    if (dashLength > 0) {
      this.endItem(frame);
      frame.pending = from + 1;
      from += dashLength;
      if (key === undefined) return { frame, pair: undefined, valueAt: from };
      // A key after a dash opens a map at the key's column.
      frame = this.openMap(frame, column + dashLength, from);
      if (frame === undefined) return undefined;
    }
    const pair = key === undefined ? undefined : this.addPair(frame, key, from);
    if (pair === undefined) return undefined;
    frame.pending = pair.to;
    return { frame, pair, valueAt: pair.key.to + colonLength };
  }

  /** Returns the collection that a line at this column continues or begins. */
  private frameFor(column: number, isItem: boolean, from: number): Frame | undefined {
    let top = this.top;
    if (top !== undefined && top.column < column) {
      return top.pending === undefined ? undefined : this.open(top, column, isItem, from);
    }
    while (top !== undefined && top.column > column) {
      this.close(top);
      top = this.top;
    }
    if (top === undefined)
      return this.root === undefined ? this.open(undefined, column, isItem, from) : undefined;
    if (top.column !== column) return undefined;
    if (isItem === (top.list !== undefined)) return top;
    // Either a list item meets an open map, or a key meets an open list, at the same column. YAML allows a list to have
    // the same indentation as its parent key. So the item starts such a list, and the key ends it.
    if (isItem) return top.pending === undefined ? undefined : this.open(top, column, true, from);
    this.close(top);
    const { parent } = top;
    return parent?.column === column && parent.map !== undefined ? parent : undefined;
  }

  private open(parent: Frame | undefined, column: number, isItem: boolean, from: number): Frame | undefined {
    if (!isItem) return this.openMap(parent, column, from);
    const list: OpenList = {
      kind: 'sequence',
      block: this.block,
      from,
      to: from,
      flow: false,
      items: [],
    };
    return this.push(parent, column, undefined, list);
  }

  private openMap(parent: Frame | undefined, column: number, from: number): Frame | undefined {
    const map: OpenMap = { kind: 'map', block: this.block, from, to: from, flow: false, pairs: [] };
    return this.push(parent, column, map, undefined);
  }

  private push(
    parent: Frame | undefined,
    column: number,
    map: OpenMap | undefined,
    list: OpenList | undefined,
  ): Frame | undefined {
    const node = map ?? list;
    const depth = (parent?.depth ?? 0) + 1;
    // Nesting that comes near the limit is left to the full parser, which reports it.
    if (node === undefined || depth > limits.depth / 2) return undefined;
    const owner = parent?.map?.pairs.at(-1);
    if (parent === undefined) this.root = node;
    else {
      parent.pending = undefined;
      if (owner !== undefined) owner.value = node;
      else parent.list?.items.push(node);
    }
    this.top = { column, depth, parent, owner, map, list, pending: undefined, keys: undefined };
    return this.top;
  }

  /** Closes a collection and sets the end of its range. */
  private close(frame: Frame): void {
    const { map, list, owner, parent } = frame;
    this.endItem(frame);
    const last = map?.pairs.at(-1) ?? list?.items.at(-1);
    const node = map ?? list;
    if (node !== undefined && last !== undefined) {
      node.to = last.to;
      if (owner !== undefined) owner.to = last.to;
    }
    this.top = parent;
  }

  /** Adds an empty item if the last dash has no value. */
  private endItem({ list, pending }: Frame): void {
    if (list === undefined || pending === undefined) return;
    list.items.push({
      kind: 'scalar',
      block: this.block,
      from: pending,
      to: pending,
      style: 'plain',
      text: '',
    });
  }

  private addPair(frame: Frame, text: string, from: number): Mutable<Pair> | undefined {
    const pairs = frame.map?.pairs;
    if (pairs === undefined || text.length > maxKeyLength || isRepeated(frame, pairs, text)) return undefined;
    const { block } = this;
    const to = from + text.length;
    const key = markedIfTemplate({ kind: 'scalar', block, from, to, style: 'plain', text });
    const pair: Mutable<Pair> = { block, from, to: to + 1, key, value: undefined };
    pairs.push(pair);
    return pair;
  }
}

/** The part of a line before its value. The value belongs to `pair`, or else is an item of the frame's list. */
interface LineHead {
  readonly frame: Frame;
  readonly pair: Mutable<Pair> | undefined;
  readonly valueAt: number;
}

function setValue({ frame, pair }: LineHead, value: YamlNode | undefined): void {
  if (value === undefined) return;
  frame.pending = undefined;
  if (pair === undefined) {
    frame.list?.items.push(value);
    return;
  }
  pair.value = value;
  pair.to = value.to;
}

function isRepeated(frame: Frame, pairs: readonly Pair[], text: string): boolean {
  if (pairs.length < 16) return pairs.some((pair) => pair.key.text === text);
  frame.keys ??= new Set(pairs.map((pair) => pair.key.text));
  if (frame.keys.has(text)) return true;
  frame.keys.add(text);
  return false;
}

/**
 * Reads a literal block scalar (`|` or `|-`). `from` is the offset of the `|`, and `contentStart` is the start of the
 * next line. The content must be indented deeper than `parentColumn`. Returns undefined for irregular indentation,
 * and for blank lines that are longer than the indentation.
 */
function readLiteral(
  block: Block,
  from: number,
  contentStart: number,
  parentColumn: number,
): ScalarNode | undefined {
  const { text } = block;
  const lines: string[] = [];
  let column = -1;
  let lineOffset = contentStart;
  let to = contentStart;
  /** Blank lines count only when content follows. */
  let pendingBlankLines = 0;
  while (lineOffset < text.length) {
    const end = lineEnd(text, lineOffset);
    const indent = indentOf(text, lineOffset, end);
    const lineTo = text[end - 1] === '\r' && end < text.length ? end - 1 : end;
    if (lineOffset + indent >= lineTo) {
      if (indent > Math.max(column, 0)) return undefined;
      pendingBlankLines++;
    } else {
      if (indent <= parentColumn) break;
      if (column < 0) column = indent;
      if (indent < column || matchEnd(printableLine, text, lineOffset) === undefined) return undefined;
      for (; pendingBlankLines > 0; pendingBlankLines--) lines.push('');
      lines.push(text.slice(lineOffset + column, lineTo));
      to = Math.min(end + 1, text.length);
    }
    lineOffset = end + 1;
  }
  if (column < 0) return undefined;
  const finalBreak = text[from + 1] === '-' ? '' : '\n';
  return { kind: 'scalar', block, from, to, style: 'literal', text: lines.join('\n') + finalBreak };
}
