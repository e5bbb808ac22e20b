/**
 * Reads YAML's flow collections, `[…]` and `{…}`, for the lean reader, which is the fast parser for ordinary YAML. A
 * function returns undefined for anything unusual, and the full parser then reads the block.
 */

import type { Block, MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from '../tree/node';
import { flowScalar } from './lean-patterns';
import { indentOf } from './lexical';
import { isTemplate } from './templates';

/** The deepest nesting of brackets that is read here. */
const maxDepth = 16;

/** Reads the collection whose opening bracket is at `from`. It must end on the same line. */
export function readFlow(block: Block, from: number, depth = 0): MapNode | SequenceNode | undefined {
  if (depth > maxDepth) return undefined;
  return block.text[from] === '[' ? readList(block, from, depth) : readMap(block, from, depth);
}

function readList(block: Block, from: number, depth: number): SequenceNode | undefined {
  const { text } = block;
  const items: YamlNode[] = [];
  let at = skipSpaces(text, from + 1);
  while (text[at] !== ']') {
    const item = readValue(block, at, depth);
    if (item === undefined) return undefined;
    items.push(item);
    at = skipSpaces(text, item.to);
    if (text[at] === ',') at = skipSpaces(text, at + 1);
    else if (text[at] !== ']') return undefined;
  }
  return { kind: 'sequence', block, from, to: at + 1, flow: true, items };
}

function readMap(block: Block, from: number, depth: number): MapNode | undefined {
  const { text } = block;
  const pairs: Pair[] = [];
  let at = skipSpaces(text, from + 1);
  while (text[at] !== '}') {
    const key = readScalar(block, at);
    // Very long keys and duplicate keys may be errors, which the full parser reports.
    if (key === undefined || key.to - key.from > 1000) return undefined;
    if (pairs.some((pair) => pair.key.text === key.text)) return undefined;
    if (text[key.to] !== ':') return undefined;
    at = skipSpaces(text, key.to + 1);
    // After an unquoted key, YAML takes a colon without a space as part of the word, as in `{a:b}`.
    if (at === key.to + 1 && key.style === 'plain') return undefined;
    const value = readValue(block, at, depth);
    if (value === undefined) return undefined;
    pairs.push({ block, from: key.from, to: value.to, key, value });
    at = skipSpaces(text, value.to);
    if (text[at] === ',') at = skipSpaces(text, at + 1);
    else if (text[at] !== '}') return undefined;
  }
  return { kind: 'map', block, from, to: at + 1, flow: true, pairs };
}

function readValue(block: Block, at: number, depth: number): YamlNode | undefined {
  const firstCharacter = block.text[at];
  return firstCharacter === '[' || firstCharacter === '{'
    ? readFlow(block, at, depth + 1)
    : readScalar(block, at);
}

function readScalar(block: Block, from: number): ScalarNode | undefined {
  flowScalar.lastIndex = from;
  const source = flowScalar.exec(block.text)?.[0];
  return source === undefined ? undefined : scalarOf(block, from, source);
}

/** Returns the node of a scalar that is written on one line, plain or in quotes, and without escapes. */
export function scalarOf(block: Block, from: number, source: string): ScalarNode {
  const to = from + source.length;
  const first = source[0];
  if (first !== '"' && first !== "'") {
    return markedIfTemplate({ kind: 'scalar', block, from, to, style: 'plain', text: source });
  }
  const text = source.slice(1, -1);
  return markedIfTemplate({
    kind: 'scalar',
    block,
    from,
    to,
    style: first === '"' ? 'double' : 'single',
    text,
  });
}

/** Marks a scalar that holds a placeholder such as `{{ x }}`. The quick test avoids most calls of `isTemplate`. */
export function markedIfTemplate(node: ScalarNode): ScalarNode {
  return /[{<]|__/.test(node.text) && isTemplate(node.text) ? { ...node, template: true } : node;
}

function skipSpaces(text: string, at: number): number {
  return at + indentOf(text, at, text.length);
}
