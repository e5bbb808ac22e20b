/** Builds the hovers in Regionwise's own file formats: the meaning of a key, and its value with units. */

import { type Language, type Template, tr, translate } from '../../base/messages/message';
import type { MapNode, Pair, ParsedFile, Place, YamlNode } from '../../base/text/tree/node';
import { asMap, resolve } from '../../base/text/tree/walk';
import { printBytes, printInterval } from '../../base/units/print';
import { isExact, type Quantity } from '../../base/units/quantity';
import { readAmount } from '../../input/formats/schema/amount';
import { childOf, type KeyNode, type KeySpec } from '../../input/formats/schema/key-spec';
import { codesOf } from '../../input/formats/schema/messages';
import { holds } from '../context/path-at';

export interface Hover {
  readonly at: Place;
  /** The paragraphs of the hover. The first has the key and its value. */
  readonly lines: readonly string[];
  /** The key's path in the schema, such as `hosts.*.cpu`, and its name as written in the file. */
  readonly of?: { readonly key: string; readonly name: string };
}

const words = {
  fallback: tr('Without it: {text}'),
  example: tr('Example: {text}'),
};

/** Returns the schema's description of the innermost key whose pair contains the offset. */
export function hoverAt(
  parsed: ParsedFile,
  offset: number,
  tree: KeyNode,
  language: Language,
): Hover | undefined {
  const root = asMap(parsed.documents[0]?.root);
  const found = root === undefined ? undefined : innermost(root, tree, offset);
  const spec = found?.node.spec;
  if (found === undefined || spec === undefined) return undefined;
  const { key } = found.pair;
  return { at: key, lines: linesOf(found.pair, spec, language), of: { key: spec.path, name: key.text } };
}

interface Found {
  readonly pair: Pair;
  readonly node: KeyNode;
}

function innermost(map: MapNode, tree: KeyNode | undefined, offset: number): Found | undefined {
  for (const pair of map.pairs) {
    if (!holds(pair, offset)) continue;
    const node = childOf(tree, pair.key.text);
    if (node === undefined) return undefined;
    return within(pair.value, node, offset) ?? { pair, node };
  }
  return undefined;
}

function within(value: YamlNode | undefined, node: KeyNode, offset: number): Found | undefined {
  const found = resolve(value);
  if (found === undefined || !holds(found, offset)) return undefined;
  if (found.kind === 'map') return innermost(found, node, offset);
  if (found.kind !== 'sequence') return undefined;
  const item = found.items.find((one) => holds(one, offset));
  return item === undefined || node.item === undefined ? undefined : within(item, node.item, offset);
}

function linesOf(pair: Pair, spec: KeySpec, language: Language): string[] {
  const value =
    spec.type.kind === 'quantity' ? readAmount(pair.value, spec.type, codesOf('plan')) : undefined;
  const lines = [
    value?.ok ? `**${pair.key.text}** = ${inEveryUnit(value.value)}` : `**${pair.key.text}**`,
    translate(spec.description, language),
  ];
  const add = (template: Template, text: string | undefined) => {
    if (text !== undefined) lines.push(translate(template, language).replace('{text}', text));
  };
  add(words.fallback, spec.fallback);
  add(words.example, spec.example);
  return lines;
}

/** Formats a quantity. An exact size is shown in both binary and decimal units, which are easily confused. */
function inEveryUnit(quantity: Quantity): string {
  const first = printInterval(quantity, quantity.dimension, quantity.family);
  if (quantity.currency !== undefined) return first.replaceAll('USD', quantity.currency);
  if (quantity.dimension !== 'bytes' || !isExact(quantity)) return first;
  const other = printBytes(quantity.mid, quantity.family === 'binary' ? 'decimal' : 'binary');
  return other === first ? first : `${first} = ${other}`;
}
