/** Checks that a field's value has the type that TiUP decodes it into. */

import type { Finding, Fix } from '../../../../base/findings/finding';
import { newFinding, replacement } from '../../../../base/findings/finding';
import { type Arguments, type Message, message, type Template } from '../../../../base/messages/message';
import { replaceScalar } from '../../../../base/text/edit/edit';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { entries, resolve } from '../../../../base/text/tree/walk';
import type { FieldType } from '../../../schemas/tiup/field';
import { decodeBool, decodeInt, isNull } from '../decode';
import { fixes, found as foundWords, portRange, truncated, wrongType } from './messages';

export type Resolved = Exclude<YamlNode, { kind: 'alias' }>;

/** Returns an error for a fault that makes TiUP reject the file. */
export function problem(
  code: string,
  at: Place,
  template: Template,
  args: Arguments = {},
  fixes: readonly Fix[] = [],
): Finding {
  return newFinding(code, 'error', at, template, { args, fixes });
}

/** Describes a value of the wrong type for a message. */
export function describe(node: Resolved | undefined): Message {
  if (node === undefined) return message(foundWords.empty);
  if (node.kind === 'sequence') return message(foundWords.list);
  if (node.kind === 'map') return message(foundWords.map);
  if (isNull(node)) return message(foundWords.empty);
  const text = node.text.length > 40 ? `${node.text.slice(0, 40)}…` : node.text;
  return message(node.style === 'plain' ? foundWords.text : foundWords.quoted, { text });
}

/** The field types without nested fields. `fields.ts` checks the other types. */
type PlainType = Exclude<FieldType, 'resource-control' | 'remote-config' | 'external-alertmanagers'>;

/** Returns the findings about the value of `pair`. */
export function checkValue(pair: Pair, value: Resolved, type: PlainType): Finding[] {
  switch (type) {
    case 'string':
      return value.kind === 'scalar' ? [] : [wrong(pair, value, wrongType.text)];
    case 'int':
    case 'port':
    case 'ng-port':
      return checkNumber(pair, value, type);
    case 'bool':
      return checkBool(pair, value);
    case 'map':
      return value.kind === 'map' ? [] : [wrong(pair, value, wrongType.map)];
    case 'string-map':
      return value.kind === 'map' ? checkScalars(value) : [wrong(pair, value, wrongType.map)];
    case 'string-list':
    case 'map-list':
      return checkList(pair, value, type === 'string-list' ? 'scalar' : 'map');
    case 'any':
      return [];
  }
}

/** Returns the error that `pair` has a value of the wrong type. `template` names the expected type. */
export function wrong(
  pair: Pair,
  value: Resolved | undefined,
  template: Template,
  at: YamlNode = pair.key,
): Finding {
  const place = value?.kind === 'scalar' ? value : at;
  return problem('tiup/wrong-type', place, template, { key: pair.key.text, found: describe(value) });
}

function checkNumber(pair: Pair, value: Resolved, type: PlainType): Finding[] {
  if (value.kind !== 'scalar') return [wrong(pair, value, wrongType.integer)];
  const number = decodeInt(value);
  if (number === undefined && value.template) return [];
  if (number === undefined) {
    return [{ ...wrong(pair, value, wrongType.integer), fixes: unquoted(value, decodeInt) }];
  }
  const findings: Finding[] = [];
  if (value.text.includes('.') && /^[-+]?[0-9_]*\.[0-9]*[1-9]/.test(value.text)) {
    const args = { text: value.text, value: number };
    const fix = { title: message(fixes.asRead, args), safe: true, edits: replaceScalar(value, number) };
    findings.push(newFinding('tiup/truncated-number', 'warning', value, truncated, { args, fixes: [fix] }));
  }
  if (type !== 'int' && !isPort(number, type === 'ng-port')) {
    findings.push(problem('tiup/port-range', value, portRange, { key: pair.key.text, value: number }));
  }
  return findings;
}

/** Returns whether a number is a valid port. 0 means the default, and -1, allowed by `orOff`, disables ng-monitoring. */
function isPort(value: number, orOff: boolean): boolean {
  return value === 0 || (value >= 1 && value <= 65535) || (orOff && value === -1);
}

function checkBool(pair: Pair, value: Resolved): Finding[] {
  if (value.kind === 'scalar' && (decodeBool(value) !== undefined || value.template)) return [];
  const list = value.kind === 'scalar' ? unquoted(value, decodeBool) : [];
  return [{ ...wrong(pair, value, wrongType.boolean), fixes: list }];
}

/** Returns a fix that removes the quotes, if the value is valid without them. */
function unquoted(value: ScalarNode, decode: (node: ScalarNode) => unknown): Fix[] {
  const quoted = value.style === 'single' || value.style === 'double';
  const text = value.text.trim();
  if (!quoted || decode({ ...value, text, style: 'plain' }) === undefined) return [];
  return [replacement(message(fixes.unquote), true, value, text)];
}

function checkScalars(map: MapNode): Finding[] {
  return entries(map).flatMap((pair) => {
    const value = resolve(pair.value);
    return value === undefined || value.kind === 'scalar' ? [] : [wrong(pair, value, wrongType.text)];
  });
}

function checkList(pair: Pair, value: Resolved, items: 'scalar' | 'map'): Finding[] {
  if (value.kind !== 'sequence') return [wrong(pair, value, wrongType.list)];
  return value.items.flatMap((item) => {
    const node = resolve(item);
    if (node === undefined || node.kind === items || (node.kind === 'scalar' && isNull(node))) return [];
    return [wrong(pair, node, items === 'scalar' ? wrongType.text : wrongType.map, item)];
  });
}
