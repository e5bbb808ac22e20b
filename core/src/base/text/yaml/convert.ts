/**
 * Converts a document of the `yaml` package into Regionwise's own tree. The package may have parsed an altered copy
 * of the block, in which syntax errors were repaired and template expressions such as `{{ x }}` were replaced. So all
 * offsets are mapped back to the block.
 */

import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Scalar,
  type YAMLMap,
  type YAMLSeq,
  type Pair as YamlPair,
} from 'yaml';
import { repeats } from '../../collections/maps';
import { aliasTo } from '../tree/alias-copy';
import { limits } from '../tree/limits';
import type {
  AliasNode,
  Block,
  MapNode,
  Pair,
  ScalarNode,
  SequenceNode,
  SyntaxProblem,
  YamlNode,
} from '../tree/node';
import { quotable } from '../tree/quotable';
import { isMerge, mergesOf, resolve } from '../tree/walk';
import { isRepaired, type SyntaxRepair } from './repair';
import { isTemplate } from './templates';

/** The input and the state of the conversion of one document. */
interface Conversion {
  readonly block: Block;
  /** Maps an offset in the parsed text to the offset in the block. */
  readonly toBlockOffset: (offset: number) => number;
  /** The replacements that were made for the template expressions of the block, with offsets in the block. */
  readonly templates: readonly SyntaxRepair[];
  /** The anchored nodes by name. `size` counts the node and all nodes inside it. */
  readonly anchors: Map<string, { readonly node: YamlNode; readonly size: number }>;
  readonly problems: SyntaxProblem[];
  /** The number of YAML nodes so far. Each alias adds the `size` of its target. */
  nodeCount: number;
  /** How many of those nodes come from aliases. */
  expandedCount: number;
  hasAliases: boolean;
}

/**
 * Converts one document. The range of a map or a list without brackets extends from its first key or dash to the end
 * of its last value, without trailing white space and comments.
 */
export function convertDocument(
  document: Document.Parsed,
  block: Block,
  toBlockOffset: (offset: number) => number,
  templates: readonly SyntaxRepair[],
): BlockContent {
  const conversion: Conversion = {
    block,
    toBlockOffset,
    templates,
    anchors: new Map(),
    problems: [],
    nodeCount: 0,
    expandedCount: 0,
    hasAliases: false,
  };
  const root = document.contents === null ? undefined : convert(conversion, document.contents, 0);
  return {
    root: root !== undefined && isMissingValue(root) ? undefined : root,
    problems: conversion.problems,
    hasAnchorsOrAliases: conversion.hasAliases || conversion.anchors.size > 0,
  };
}

/** Converts any node, and records its anchor. `fallbackOffset` is the position of a node that has no range. */
function convert(conversion: Conversion, value: unknown, fallbackOffset: number): YamlNode {
  const countBefore = conversion.nodeCount++;
  // Forget any earlier anchor of the same name. An alias inside this node may refer neither to that earlier anchor
  // nor to the node itself.
  if (isNode(value) && !isAlias(value) && value.anchor !== undefined) conversion.anchors.delete(value.anchor);
  const node = convertKind(conversion, value, fallbackOffset);
  // An anchor of the same name inside this node comes later in the text, so later aliases refer to that one.
  if (node.kind !== 'alias' && node.anchor !== undefined && !conversion.anchors.has(node.anchor)) {
    conversion.anchors.set(node.anchor, { node, size: conversion.nodeCount - countBefore });
  }
  return node;
}

function convertKind(conversion: Conversion, value: unknown, fallbackOffset: number): YamlNode {
  if (isAlias(value)) return convertAlias(conversion, value);
  if (isScalar(value)) return convertScalar(conversion, value, fallbackOffset);
  if (isMap(value)) return convertMap(conversion, value, fallbackOffset);
  if (isSeq(value)) return convertSequence(conversion, value, fallbackOffset);
  return emptyScalarAt(conversion, fallbackOffset);
}

function convertAlias(conversion: Conversion, value: Alias): AliasNode {
  const [from, to] = rangeOf(conversion, value, 0);
  const anchored = conversion.anchors.get(value.source);
  const alias = { kind: 'alias', block: conversion.block, from, to, name: value.source } as const;
  conversion.hasAliases = true;
  if (anchored === undefined) {
    conversion.problems.push({
      code: 'yaml/undefined-alias',
      at: alias,
      args: { name: quotable(value.source) },
    });
    return { ...alias, target: undefined };
  }
  if (conversion.expandedCount + anchored.size > limits.expandedNodes) {
    // Leave the alias without a target, so that no code follows it.
    const code = 'yaml/alias-expansion';
    if (!conversion.problems.some((problem) => problem.code === code)) {
      conversion.problems.push({ code, at: alias, args: { limit: limits.expandedNodes } });
    }
    return { ...alias, target: undefined };
  }
  conversion.nodeCount += anchored.size;
  conversion.expandedCount += anchored.size;
  return aliasTo(alias, anchored.node);
}

function convertScalar(conversion: Conversion, value: Scalar, fallbackOffset: number): ScalarNode {
  const range = rangeOf(conversion, value, fallbackOffset);
  const [from, to] = range[0] === range[1] ? emptyScalarRange(conversion.block.text, range[0]) : range;
  const style = styleOf(value);
  if (style === 'single' || style === 'double') reportUnclosedQuote(conversion, from, to);
  const hasReplacedTemplate = isRepaired(conversion.templates, from, to);
  const decoded = value.value === null || value.value === undefined ? '' : String(value.value);
  const text = hasReplacedTemplate ? conversion.block.text.slice(from, to) : decoded;
  const hasTemplate = hasReplacedTemplate || (style !== 'literal' && style !== 'folded' && isTemplate(text));
  return {
    kind: 'scalar',
    block: conversion.block,
    from,
    to,
    style,
    text,
    ...(hasTemplate ? { template: true } : {}),
    ...tagAndAnchorOf(value),
  };
}

/**
 * Reports an unclosed quote that the `yaml` package misses. If the next line is indented less, the package accepts
 * `'it''` as complete, although the last quote is half of an escaped quote.
 */
function reportUnclosedQuote(conversion: Conversion, from: number, to: number): void {
  const { block } = conversion;
  const source = block.text.slice(from, to);
  const quote = source[0] ?? '';
  if (source.length < 2 || !source.endsWith(quote)) return;
  const inner = source.slice(1, -1);
  const withoutEscapes = quote === '"' ? inner.replace(/\\[\s\S]/g, '') : inner.replaceAll("''", '');
  if (!withoutEscapes.endsWith(quote === '"' ? '\\' : "'")) return;
  const quotePlace = { block, from, to: from + 1 };
  conversion.problems.push({
    code: 'yaml/syntax',
    at: quotePlace,
    args: { reason: 'unclosed-quote', found: quote },
  });
}

function convertMap(conversion: Conversion, map: YAMLMap, fallbackOffset: number): MapNode {
  const [start, end] = rangeOf(conversion, map, fallbackOffset);
  const pairs: Pair[] = [];
  for (const item of map.items) pairs.push(convertPair(conversion, item as YamlPair, fallbackOffset));
  for (const problem of duplicateKeys(pairs)) conversion.problems.push(problem);
  reportInvalidMerges(conversion, pairs);
  const flow = map.flow === true;
  const from = flow ? start : (pairs[0]?.from ?? start);
  const to = flow ? end : (pairs.at(-1)?.to ?? start);
  return {
    kind: 'map',
    block: conversion.block,
    from,
    to,
    flow,
    pairs,
    ...mergesOf(pairs),
    ...tagAndAnchorOf(map),
  };
}

function convertSequence(conversion: Conversion, sequence: YAMLSeq, fallbackOffset: number): SequenceNode {
  const [from, end] = rangeOf(conversion, sequence, fallbackOffset);
  const items: YamlNode[] = [];
  for (const item of sequence.items) items.push(convert(conversion, item, fallbackOffset));
  const flow = sequence.flow === true;
  const to = flow ? end : (items.at(-1)?.to ?? from);
  return { kind: 'sequence', block: conversion.block, from, to, flow, items, ...tagAndAnchorOf(sequence) };
}

function convertPair(conversion: Conversion, item: YamlPair, fallbackOffset: number): Pair {
  const { block } = conversion;
  const key = keyOf(conversion, convert(conversion, item.key, fallbackOffset));
  const node = item.value === null ? undefined : convert(conversion, item.value, fallbackOffset);
  const value = node === undefined || isMissingValue(node) ? undefined : node;
  return {
    block,
    from: key.from,
    to: Math.max(key.to, value?.to ?? colonEnd(block.text, key.to)),
    key,
    value,
  };
}

/**
 * Returns a key as a scalar. An alias becomes its target's text. A key that is a list or a map is reported, because no
 * decoder accepts it.
 */
function keyOf(conversion: Conversion, node: YamlNode): ScalarNode {
  if (node.kind === 'scalar') return node;
  const { block, from, to } = node;
  const target = resolve(node);
  if (target?.kind === 'scalar')
    return { kind: 'scalar', block, from, to, style: target.style, text: target.text };
  if (target !== undefined) {
    conversion.problems.push({ code: 'yaml/syntax', at: { block, from, to }, args: { reason: 'key' } });
  }
  return { kind: 'scalar', block, from, to, style: 'plain', text: block.text.slice(from, to) };
}

/** Returns the range of an empty scalar, which is directly after its dash, colon or anchor. */
function emptyScalarRange(text: string, offset: number): readonly [number, number] {
  let from = offset;
  while (text[from - 1] === ' ' || text[from - 1] === '\t') from--;
  return [from, from];
}

/** Returns the end of a pair without a value: the offset after its colon, or the key's end if there is no colon. */
function colonEnd(text: string, keyTo: number): number {
  let offset = keyTo;
  while (text[offset] === ' ' || text[offset] === '\t') offset++;
  return text[offset] === ':' || text[offset] === '：' ? offset + 1 : keyTo;
}

/** Returns a problem for each repeated key. Keys are compared by their text alone, as TiUP and Kubernetes do. */
export function duplicateKeys(pairs: readonly Pair[]): SyntaxProblem[] {
  return repeats(pairs, ({ key }) => key.text).map(({ first, again: { key } }) => ({
    code: 'yaml/duplicate-key',
    at: key,
    related: first.key,
    args: { key: key.text },
  }));
}

/** Reports `<<` values that are not maps, which go-yaml rejects. An undefined alias is reported elsewhere. */
function reportInvalidMerges(conversion: Conversion, pairs: readonly Pair[]): void {
  for (const { key, value } of pairs.filter(isMerge)) {
    if (value?.kind === 'alias' && value.target === undefined) continue;
    const resolved = resolve(value);
    const isListOfMaps =
      resolved?.kind === 'sequence' && resolved.items.every((item) => resolve(item)?.kind === 'map');
    if (resolved?.kind === 'map' || isListOfMaps) continue;
    const place = value === undefined || value.from === value.to ? key : value;
    conversion.problems.push({ code: 'yaml/syntax', at: place, args: { reason: 'merge' } });
  }
}

/** Returns whether a node is the empty scalar that the parser creates for a missing value. */
function isMissingValue(node: YamlNode): boolean {
  return (
    node.kind === 'scalar' &&
    node.from === node.to &&
    node.style === 'plain' &&
    node.tag === undefined &&
    node.anchor === undefined
  );
}

function emptyScalarAt(conversion: Conversion, fallbackOffset: number): ScalarNode {
  const offset = conversion.toBlockOffset(fallbackOffset);
  return { kind: 'scalar', block: conversion.block, from: offset, to: offset, style: 'plain', text: '' };
}

function rangeOf(
  conversion: Conversion,
  value: { range?: readonly number[] | null | undefined },
  fallbackOffset: number,
): [number, number] {
  const [from = fallbackOffset, to = from] = value.range ?? [];
  const start = conversion.toBlockOffset(from);
  return [start, Math.max(start, conversion.toBlockOffset(to))];
}

function tagAndAnchorOf(value: { tag?: string; anchor?: string }): { tag?: string; anchor?: string } {
  return {
    ...(value.tag === undefined ? {} : { tag: value.tag }),
    ...(value.anchor === undefined ? {} : { anchor: value.anchor }),
  };
}

function styleOf(value: Scalar): ScalarNode['style'] {
  switch (value.type) {
    case Scalar.QUOTE_SINGLE:
      return 'single';
    case Scalar.QUOTE_DOUBLE:
      return 'double';
    case Scalar.BLOCK_LITERAL:
      return 'literal';
    case Scalar.BLOCK_FOLDED:
      return 'folded';
    default:
      return 'plain';
  }
}

/** The parsed content of a block, with its syntax problems. */
export interface BlockContent {
  readonly root: YamlNode | undefined;
  readonly problems: readonly SyntaxProblem[];
  /** True if the block has anchors or aliases, so that it must be parsed with the rest of its document. */
  readonly hasAnchorsOrAliases: boolean;
}
