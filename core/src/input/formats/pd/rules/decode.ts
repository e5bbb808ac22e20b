/**
 * Reads and validates the fields of the JSON objects in a file of placement rules. It reports unknown keys, and values
 * that PD's Go decoder rejects. The JSON is held as YAML nodes: a string has the style `double` (double-quoted), and a
 * number, a boolean or null has the style `plain`.
 */

import type { Finding } from '../../../../base/findings/finding';
import { replacement } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../../../base/text/tree/walk';
import {
  bundleFields,
  constraintFields,
  type Fields,
  findRuleField,
  groupFields,
  type RuleFieldType,
  ruleFields,
} from './fields';
import { messages, replaceWithWordFix, ruleFinding } from './messages';

/** The kinds of JSON object in such a file. A bundle is a rule group with its rules. */
type ObjectKind = 'rule' | 'constraint' | 'bundle' | 'group';

const fieldsByKind: Readonly<Record<ObjectKind, Fields>> = {
  rule: ruleFields,
  constraint: constraintFields,
  bundle: bundleFields,
  group: groupFields,
};

const kindNames: Readonly<Record<ObjectKind, Template>> = {
  rule: tr('a rule'),
  constraint: tr('a constraint'),
  bundle: tr('a bundle'),
  group: tr('a group'),
};

const typeDescriptions: Readonly<
  Record<RuleFieldType, { readonly name: Template; readonly example: string }>
> = {
  text: { name: tr('a text'), example: '"pd"' },
  integer: { name: tr('a whole number'), example: '3' },
  boolean: { name: tr('true or false'), example: 'true' },
  texts: { name: tr('a list of texts'), example: '["zone", "host"]' },
  constraints: {
    name: tr('a list of constraints'),
    example: '[{"key": "zone", "op": "in", "values": ["z1"]}]',
  },
  rules: { name: tr('a list of rules'), example: '[{"id": "default", …}]' },
};

/** How a message names the type that was found instead of the expected one. */
const actualTypeNames = {
  map: tr('an object'),
  sequence: tr('a list'),
  text: tr('a text'),
  other: tr('this'),
};

/** Reports the unknown keys of an object, and its values of the wrong type. */
export function checkFields(map: MapNode, objectKind: ObjectKind): Finding[] {
  const fields = fieldsByKind[objectKind];
  return map.pairs.flatMap((pair) => {
    const type = fields[pair.key.text.toLowerCase()];
    if (type === undefined) return [unknownKey(pair.key, objectKind)];
    return pair.value === undefined || hasType(pair.value, type) ? [] : [wrongType(pair, pair.value, type)];
  });
}

function unknownKey(key: ScalarNode, objectKind: ObjectKind): Finding {
  const validKeys = Object.keys(fieldsByKind[objectKind]);
  const suggestion = nearest(key.text, validKeys);
  const args = {
    key: key.text,
    where: message(kindNames[objectKind]),
    known: validKeys.join(', '),
    near: suggestion ?? '',
  };
  if (suggestion === undefined)
    return ruleFinding(['unknown-key', 'warning'], key, messages.unknownKey, { args });
  return ruleFinding(['unknown-key', 'warning'], key, messages.unknownKeyNear, {
    args,
    fixes: [replaceWithWordFix(key, suggestion)],
  });
}

/** Returns whether a value has a field's type. `null` is valid for every field. */
function hasType(node: YamlNode, type: RuleFieldType): boolean {
  const scalar = asScalar(node);
  if (isNull(scalar)) return true;
  switch (type) {
    case 'text':
      return scalar?.style === 'double';
    case 'integer':
      return isPlain(scalar, /^-?\d+$/);
    case 'boolean':
      return isPlain(scalar, /^(?:true|false)$/);
    case 'texts':
      return asSequence(node)?.items.every((item) => asScalar(item)?.style === 'double') ?? false;
    case 'constraints':
    case 'rules':
      return asSequence(node)?.items.every((item) => asMap(item) !== undefined) ?? false;
  }
}

function isNull(scalar: ScalarNode | undefined): boolean {
  return scalar?.style === 'plain' && scalar.text === 'null';
}

function isPlain(scalar: ScalarNode | undefined, pattern: RegExp): boolean {
  return scalar?.style === 'plain' && pattern.test(scalar.text);
}

function wrongType({ key }: Pair, value: YamlNode, type: RuleFieldType): Finding {
  const { name, example } = typeDescriptions[type];
  const args = { key: key.text, wanted: message(name), found: message(actualTypeNameOf(value)), example };
  const scalar = asScalar(value);
  const isQuoted = scalar?.style === 'double' && (type === 'integer' || type === 'boolean');
  const unquotedText = isQuoted && /^(?:-?\d+|true|false)$/.test(scalar.text) ? scalar.text : undefined;
  const fixes =
    unquotedText === undefined ? [] : [replacement(message(messages.unquote), true, value, unquotedText)];
  return ruleFinding(['wrong-type', 'error'], headOf(value), messages.wrongType, { args, fixes });
}

function actualTypeNameOf(value: YamlNode): Template {
  if (value.kind === 'map' || value.kind === 'sequence') return actualTypeNames[value.kind];
  return value.kind === 'scalar' && value.style === 'double' ? actualTypeNames.text : actualTypeNames.other;
}

/** Returns the token to underline: a whole scalar, or the opening bracket of a list or an object. */
export function headOf(node: YamlNode): Place {
  return node.kind === 'scalar' ? node : { block: node.block, from: node.from, to: node.from + 1 };
}

/** Returns a string field, or undefined if it is missing or has another type. */
export function textOf(map: MapNode, name: string): ScalarNode | undefined {
  const scalar = asScalar(findRuleField(map, name)?.value);
  return scalar?.style === 'double' ? scalar : undefined;
}

/** Returns an integer field with its place, or undefined if it is missing or has another type. */
export function integerOf(
  map: MapNode,
  name: string,
): { readonly value: number; readonly at: Place } | undefined {
  const scalar = asScalar(findRuleField(map, name)?.value);
  if (scalar === undefined || !isPlain(scalar, /^-?\d+$/)) return undefined;
  return { value: Number(scalar.text), at: scalar };
}

export function isTrue(map: MapNode, name: string): boolean {
  return isPlain(asScalar(findRuleField(map, name)?.value), /^true$/);
}

export function textsOf(map: MapNode, name: string): readonly ScalarNode[] {
  const items = asSequence(findRuleField(map, name)?.value)?.items ?? [];
  return items.map(asScalar).filter((item): item is ScalarNode => item?.style === 'double');
}

/** Returns the items of a list that are objects. `checkFields` reports the other items. */
export function mapsOf(node: YamlNode | undefined): readonly MapNode[] {
  return (asSequence(node)?.items ?? []).map(asMap).filter((item) => item !== undefined);
}
