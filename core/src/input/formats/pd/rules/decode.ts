/** Validates the objects of PD's JSON against their fields: unknown keys, and values that Go's decoder rejects. */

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
  type FieldType,
  field,
  groupFields,
  ruleFields,
} from './fields';
import { messages, ruleFinding, writeWord } from './messages';

type Where = 'rule' | 'constraint' | 'bundle' | 'group';

const fieldsOf: Readonly<Record<Where, Fields>> = {
  rule: ruleFields,
  constraint: constraintFields,
  bundle: bundleFields,
  group: groupFields,
};

const names: Readonly<Record<Where, Template>> = {
  rule: tr('a rule'),
  constraint: tr('a constraint'),
  bundle: tr('a bundle'),
  group: tr('a group'),
};

const wanted: Readonly<Record<FieldType, { readonly name: Template; readonly example: string }>> = {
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

const found = {
  map: tr('an object'),
  sequence: tr('a list'),
  text: tr('a text'),
  other: tr('this'),
};

/** Reports unknown keys and values of the wrong type in an object, including its lists of strings. */
export function checkFields(map: MapNode, where: Where): Finding[] {
  const fields = fieldsOf[where];
  return map.pairs.flatMap((pair) => {
    const type = fields[pair.key.text.toLowerCase()];
    if (type === undefined) return [unknownKey(pair.key, where)];
    return pair.value === undefined || fits(pair.value, type) ? [] : [wrongType(pair, pair.value, type)];
  });
}

function unknownKey(key: ScalarNode, where: Where): Finding {
  const known = Object.keys(fieldsOf[where]);
  const near = nearest(key.text, known);
  const args = { key: key.text, where: message(names[where]), known: known.join(', '), near: near ?? '' };
  if (near === undefined) return ruleFinding(['unknown-key', 'warning'], key, messages.unknownKey, { args });
  return ruleFinding(['unknown-key', 'warning'], key, messages.unknownKeyNear, {
    args,
    fixes: [writeWord(key, near)],
  });
}

/** Returns whether a value has a field's type. `null` is valid for every field. */
function fits(node: YamlNode, type: FieldType): boolean {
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

function wrongType({ key }: Pair, value: YamlNode, type: FieldType): Finding {
  const { name, example } = wanted[type];
  const args = { key: key.text, wanted: message(name), found: message(foundIn(value)), example };
  const text = asScalar(value);
  const isQuoted = text?.style === 'double' && (type === 'integer' || type === 'boolean');
  const bare = isQuoted && /^(?:-?\d+|true|false)$/.test(text.text) ? text.text : undefined;
  const fixes = bare === undefined ? [] : [replacement(message(messages.unquote), true, value, bare)];
  return ruleFinding(['wrong-type', 'error'], headOf(value), messages.wrongType, { args, fixes });
}

function foundIn(value: YamlNode): Template {
  if (value.kind === 'map' || value.kind === 'sequence') return found[value.kind];
  return value.kind === 'scalar' && value.style === 'double' ? found.text : found.other;
}

/** Returns the token to underline: a whole scalar, or the opening bracket of a list or an object. */
export function headOf(node: YamlNode): Place {
  return node.kind === 'scalar' ? node : { block: node.block, from: node.from, to: node.from + 1 };
}

/** Returns a string field, or undefined if it is missing or has another type. */
export function textOf(map: MapNode, name: string): ScalarNode | undefined {
  const scalar = asScalar(field(map, name)?.value);
  return scalar?.style === 'double' ? scalar : undefined;
}

/** Returns an integer field with its place, or undefined if it is missing or has another type. */
export function integerOf(
  map: MapNode,
  name: string,
): { readonly value: number; readonly at: Place } | undefined {
  const scalar = asScalar(field(map, name)?.value);
  if (scalar === undefined || !isPlain(scalar, /^-?\d+$/)) return undefined;
  return { value: Number(scalar.text), at: scalar };
}

export function isTrue(map: MapNode, name: string): boolean {
  return isPlain(asScalar(field(map, name)?.value), /^true$/);
}

export function textsOf(map: MapNode, name: string): readonly ScalarNode[] {
  const items = asSequence(field(map, name)?.value)?.items ?? [];
  return items.map(asScalar).filter((item): item is ScalarNode => item?.style === 'double');
}

/** Returns the objects of a list. `checkFields` reports the other items. */
export function mapsOf(node: YamlNode | undefined): readonly MapNode[] {
  return (asSequence(node)?.items ?? []).map(asMap).filter((item) => item !== undefined);
}
