/**
 * Parses ordinary YAML about thirty times as fast as the full parser does before the JIT has warmed up. This "lean
 * reader" handles block maps and lists, literal block scalars, and scalars and flow collections on one line.
 *
 * Any other block is left to the full parser: anchors, aliases, tags, tabs, folded scalars, escapes, multi-line
 * scalars and flow collections, `- -`, `? key`, repeated keys, unusual characters in keys, and possible errors. A
 * property test checks that the full parser gives the same tree and no error whenever this reader returns a tree.
 */

import { limits } from '../tree/limits';
import type { Block, MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from '../tree/node';
import { readFlow, scalarOf } from './lean-flow';
import { behind, emptyLine, line, lineRest, lineToBracket, printableLine } from './lean-patterns';
import { indentOf, isEmptyLine, lineEnd } from './lexical';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

type OpenMap = Omit<Mutable<MapNode>, 'pairs'> & { readonly pairs: Mutable<Pair>[] };
type OpenList = Omit<Mutable<SequenceNode>, 'items'> & { readonly items: YamlNode[] };

/** An open collection on the reader's stack. Lines at its column belong to it. */
interface Frame {
  readonly column: number;
  readonly depth: number;
  readonly below: Frame | undefined;
  /** The pair whose value this collection is. */
  readonly owner: Mutable<Pair> | undefined;
  readonly map: OpenMap | undefined;
  readonly list: OpenList | undefined;
  /** The end of the last dash or colon, if it has no value yet. Deeper lines then become its value. */
  pending: number | undefined;
  /** The keys of a large map, because a linear search for duplicates would be slow. */
  keys: Set<string> | undefined;
}

/** The full parser refuses longer keys. */
const longestKey = 1000;

/** Parses a block that holds one block map or list. Returns undefined if the block needs the full parser. */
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
      const next = isEmptyLine(text, at) ? behind(emptyLine, text, at) : this.readLine(at);
      if (next === undefined) return undefined;
      at = next;
    }
    while (this.top !== undefined) this.close(this.top);
    return this.root;
  }

  /** Reads a line with content. Returns the offset of the next line, or undefined if the line is not supported. */
  private readLine(at: number): number | undefined {
    line.lastIndex = at;
    const whole = line.exec(this.text);
    if (whole !== null) {
      const [all, indent = '', dash = '', key, colon = '', quoted, literal, plain] = whole;
      const head = this.readHead(at, indent.length, dash.length, key, colon.length);
      if (head === undefined) return undefined;
      const next = at + all.length;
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
    const start = lineToBracket.exec(this.text);
    if (start === null) return undefined;
    const [, indent = '', dash = '', key, colon = ''] = start;
    const head = this.readHead(at, indent.length, dash.length, key, colon.length);
    const value = head && readFlow(this.block, head.valueAt);
    if (head === undefined || value === undefined) return undefined;
    setValue(head, value);
    return behind(lineRest, this.text, value.to);
  }

  /** Reads the part of a line before its value: opens and closes collections, and adds the key. */
  private readHead(
    at: number,
    column: number,
    dash: number,
    key: string | undefined,
    colon: number,
  ): Head | undefined {
    let from = at + column;
    let frame = this.frameFor(column, dash > 0, from);
    if (frame === undefined) return undefined;
    if (dash > 0) {
      this.endItem(frame);
      frame.pending = from + 1;
      from += dash;
      if (key === undefined) return { frame, pair: undefined, valueAt: from };
      // A key after a dash opens a map at the key's column.
      frame = this.openMap(frame, column + dash, from);
      if (frame === undefined) return undefined;
    }
    const pair = key === undefined ? undefined : this.addPair(frame, key, from);
    if (pair === undefined) return undefined;
    frame.pending = pair.to;
    return { frame, pair, valueAt: pair.key.to + colon };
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
    // A list may have the same indentation as its parent key.
    if (isItem) return top.pending === undefined ? undefined : this.open(top, column, true, from);
    this.close(top);
    const { below } = top;
    return below?.column === column && below.map !== undefined ? below : undefined;
  }

  private open(below: Frame | undefined, column: number, isItem: boolean, from: number): Frame | undefined {
    if (!isItem) return this.openMap(below, column, from);
    const list: OpenList = {
      kind: 'sequence',
      block: this.block,
      from,
      to: from,
      flow: false,
      items: [],
    };
    return this.push(below, column, undefined, list);
  }

  private openMap(below: Frame | undefined, column: number, from: number): Frame | undefined {
    const map: OpenMap = { kind: 'map', block: this.block, from, to: from, flow: false, pairs: [] };
    return this.push(below, column, map, undefined);
  }

  private push(
    below: Frame | undefined,
    column: number,
    map: OpenMap | undefined,
    list: OpenList | undefined,
  ): Frame | undefined {
    const node = map ?? list;
    const depth = (below?.depth ?? 0) + 1;
    if (node === undefined || depth > limits.depth / 2) return undefined;
    const owner = below?.map?.pairs.at(-1);
    if (below === undefined) this.root = node;
    else {
      below.pending = undefined;
      if (owner !== undefined) owner.value = node;
      else below.list?.items.push(node);
    }
    this.top = { column, depth, below, owner, map, list, pending: undefined, keys: undefined };
    return this.top;
  }

  /** Closes a collection and sets the end of its range. */
  private close(frame: Frame): void {
    const { map, list, owner, below } = frame;
    this.endItem(frame);
    const last = map?.pairs.at(-1) ?? list?.items.at(-1);
    const node = map ?? list;
    if (node !== undefined && last !== undefined) {
      node.to = last.to;
      if (owner !== undefined) owner.to = last.to;
    }
    this.top = below;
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
    if (pairs === undefined || text.length > longestKey || isRepeated(frame, pairs, text)) return undefined;
    const { block } = this;
    const to = from + text.length;
    const key: ScalarNode = { kind: 'scalar', block, from, to, style: 'plain', text };
    const pair: Mutable<Pair> = { block, from, to: to + 1, key, value: undefined };
    pairs.push(pair);
    return pair;
  }
}

interface Head {
  readonly frame: Frame;
  readonly pair: Mutable<Pair> | undefined;
  readonly valueAt: number;
}

function setValue({ frame, pair }: Head, value: YamlNode | undefined): void {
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
 * Reads a literal block scalar (`|` or `|-`). `from` is the offset of the `|`, `at` is the start of the next line,
 * and `parent` is the column that the content must exceed. Returns undefined for irregular indentation, and for blank
 * lines that are longer than the indentation.
 */
function readLiteral(block: Block, from: number, at: number, parent: number): ScalarNode | undefined {
  const { text } = block;
  const lines: string[] = [];
  let column = -1;
  let next = at;
  let to = at;
  /** Blank lines count only when content follows. */
  let blanks = 0;
  while (next < text.length) {
    const end = lineEnd(text, next);
    const indent = indentOf(text, next, end);
    const lineTo = text[end - 1] === '\r' && end < text.length ? end - 1 : end;
    if (next + indent >= lineTo) {
      if (indent > Math.max(column, 0)) return undefined;
      blanks++;
    } else {
      if (indent <= parent) break;
      if (column < 0) column = indent;
      if (indent < column || behind(printableLine, text, next) === undefined) return undefined;
      for (; blanks > 0; blanks--) lines.push('');
      lines.push(text.slice(next + column, lineTo));
      to = Math.min(end + 1, text.length);
    }
    next = end + 1;
  }
  if (column < 0) return undefined;
  const kept = text[from + 1] === '-' ? '' : '\n';
  return { kind: 'scalar', block, from, to, style: 'literal', text: lines.join('\n') + kept };
}
