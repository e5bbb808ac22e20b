/** Validates a file against its key specifications, and reports unknown keys and invalid values. */
import type { Finding } from '../../../base/findings/finding';
import { fixTo } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import type { MapNode, Pair, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, entries, resolve } from '../../../base/text/tree/walk';
import { dimensions } from '../../../base/units/dimension';
import { parseQuantity } from '../../../base/units/parse-quantity';
import { readAmount } from './amount';
import { childOf, type KeyNode, type ValueType } from './key-spec';
import { type Codes, messages, schemaError } from './messages';

/** Returns all findings below `root`, in the order of the file. */
export function validate(root: YamlNode | undefined, tree: KeyNode, codes: Codes, name: string): Finding[] {
  const map = asMap(root);
  if (map !== undefined) return validateMap(map, tree, codes, name);
  return root === undefined ? [] : [schemaError(codes.type, root, messages.wantedMap, { where: name })];
}

function validateMap(map: MapNode, node: KeyNode, codes: Codes, where: string): Finding[] {
  return entries(map).flatMap((pair) => {
    const child = childOf(node, pair.key.text);
    if (child === undefined) return [unknownKey(map, pair, node, codes, where)];
    return validateValue(pair, pair.value, child, codes);
  });
}

function unknownKey(map: MapNode, pair: Pair, node: KeyNode, codes: Codes, where: string): Finding {
  const key = pair.key.text;
  const present = new Set(entries(map).map((other) => other.key.text));
  const free = [...node.children.keys()].filter((name) => !present.has(name));
  const near = nearest(key, free);
  const known = [...node.children.keys()].join(', ');
  if (near === undefined)
    return schemaError(codes.unknownKey, pair.key, messages.unknownKey.plain, { key, where, known });
  const finding = schemaError(codes.unknownKey, pair.key, messages.unknownKey.near, { key, where, near });
  return { ...finding, fixes: [fixTo(pair.key, near)] };
}

function validateValue(pair: Pair, value: YamlNode | undefined, node: KeyNode, codes: Codes): Finding[] {
  const type = node.spec?.type ?? { kind: 'map' };
  const found = resolve(value);
  const key = pair.key.text;
  const isEmpty =
    found === undefined || (found.kind === 'scalar' && found.style === 'plain' && found.text === '');
  if (isEmpty) {
    // An empty section is allowed, because the user may have just started it.
    if (type.kind === 'map' || type.kind === 'list' || type.kind === 'any') return [];
    return [schemaError(codes.value, pair.key, messages.empty, { key, example: exampleOf(node) })];
  }
  switch (type.kind) {
    case 'any':
    case 'formula':
      return [];
    case 'quantity': {
      if (found.kind === 'scalar' && type.words?.includes(found.text)) return [];
      const amount = readAmount(found, type, codes);
      return amount.ok ? [] : [...amount.findings];
    }
    case 'map':
      if (found.kind === 'map') return validateMap(found, node, codes, key);
      return [schemaError(codes.type, found, messages.wantedMap, { where: key })];
    case 'list':
      if (found.kind === 'scalar' && type.words !== undefined)
        return type.words.includes(found.text) ? [] : [badWord(found, type.words, codes)];
      if (found.kind !== 'sequence')
        return [schemaError(codes.type, found, messages.wantedList, { where: key })];
      return found.items.flatMap((item) => (node.item ? validateValue(pair, item, node.item, codes) : []));
    case 'word-or-map':
      if (found.kind === 'map') return validateMap(found, node, codes, key);
      return validateScalar(found, type, node, codes, key);
    default:
      return validateScalar(found, type, node, codes, key);
  }
}

type ScalarType = Exclude<ValueType, { readonly kind: 'quantity' | 'map' | 'list' | 'formula' | 'any' }>;

function validateScalar(
  scalar: YamlNode,
  type: ScalarType,
  node: KeyNode,
  codes: Codes,
  where: string,
): Finding[] {
  if (scalar.kind !== 'scalar') return [schemaError(codes.type, scalar, messages.wantedScalar, { where })];
  const { text } = scalar;
  switch (type.kind) {
    case 'word':
    case 'word-or-map':
      return type.words.includes(text) ? [] : [badWord(scalar, type.words, codes)];
    case 'text':
      if (type.pattern === undefined || type.pattern.test(text)) return [];
      return [schemaError(codes.value, scalar, messages.badText, { text, example: exampleOf(node) })];
    case 'boolean':
      return /^(true|false)$/.test(text)
        ? []
        : [schemaError(codes.value, scalar, messages.badBoolean, { text })];
    case 'integer': {
      const good = /^-?[0-9]{1,15}$/.test(text) && Number(text) >= type.min && Number(text) <= type.max;
      if (good) return [];
      return [schemaError(codes.value, scalar, messages.badInteger, { text, min: type.min, max: type.max })];
    }
    case 'comparison': {
      const compared = /^\s*(<=|>=|<|>|=|!=)?\s*(.*)$/.exec(text);
      const { dimension } = type;
      if (parseQuantity(compared?.[2] ?? '', dimension).ok) return [];
      return [
        schemaError(codes.value, scalar, messages.badComparison, {
          text,
          example: dimensions[dimension].example,
        }),
      ];
    }
  }
}

function badWord(scalar: ScalarNode, words: readonly string[], codes: Codes): Finding {
  const { text } = scalar;
  const near = nearest(text, words);
  const known = words.join(', ');
  if (near === undefined) return schemaError(codes.value, scalar, messages.badWord.plain, { text, known });
  return {
    ...schemaError(codes.value, scalar, messages.badWord.near, { text, known, near }),
    fixes: [fixTo(scalar, near)],
  };
}

function exampleOf(node: KeyNode): string {
  const { spec } = node;
  if (spec?.example !== undefined) return spec.example;
  return spec?.type.kind === 'quantity' ? dimensions[spec.type.dimension].example : '…';
}
