/** Checks that the value of a field in a TiUP topology has the type that TiUP decodes it into. */

import type { Finding, Fix } from '../../../../base/findings/finding';
import { newFinding, replacement } from '../../../../base/findings/finding';
import {
  type Message,
  type MessageArguments,
  message,
  type Template,
} from '../../../../base/messages/message';
import { replaceScalar } from '../../../../base/text/edit/edit';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { entries, resolve } from '../../../../base/text/tree/walk';
import type { TopologyFieldType } from '../../../schemas/tiup/field';
import { decodeBool, decodeInt, isNull } from '../decode';
import { found as foundWords, portRange, shapeFixTitles, truncatedNumber, wrongType } from './messages';

/** A YAML node after its alias, if any, has been resolved. */
export type UnaliasedNode = Exclude<YamlNode, { kind: 'alias' }>;

/** Returns an error for a fault that makes TiUP reject the file. */
export function tiupShapeError(
  code: string,
  at: Place,
  template: Template,
  args: MessageArguments = {},
  fixes: readonly Fix[] = [],
): Finding {
  return newFinding(code, 'error', at, template, { args, fixes });
}

/** Describes a value of the wrong type for a message. */
export function describeYamlValue(node: UnaliasedNode | undefined): Message {
  if (node === undefined) return message(foundWords.empty);
  if (node.kind === 'sequence') return message(foundWords.list);
  if (node.kind === 'map') return message(foundWords.map);
  if (isNull(node)) return message(foundWords.empty);
  const text = node.text.length > 40 ? `${node.text.slice(0, 40)}…` : node.text;
  return message(node.style === 'plain' ? foundWords.text : foundWords.quoted, { text });
}

/** The field types without nested fields. `fields.ts` checks the other types. */
type PlainType = Exclude<TopologyFieldType, 'resource-control' | 'remote-config' | 'external-alertmanagers'>;

/** Returns the findings about the value of `pair`. */
export function checkValue(pair: Pair, value: UnaliasedNode, type: PlainType): Finding[] {
  switch (type) {
    case 'string':
      return value.kind === 'scalar' ? [] : [wrongFieldTypeError(pair, value, wrongType.text)];
    case 'int':
    case 'port':
    case 'ng-port':
      return checkNumber(pair, value, type);
    case 'bool':
      return checkBool(pair, value);
    case 'map':
      return value.kind === 'map' ? [] : [wrongFieldTypeError(pair, value, wrongType.map)];
    case 'string-map':
      return value.kind === 'map' ? checkScalars(value) : [wrongFieldTypeError(pair, value, wrongType.map)];
    case 'string-list':
    case 'map-list':
      return checkList(pair, value, type === 'string-list' ? 'scalar' : 'map');
    case 'any':
      return [];
  }
}

/**
 * Returns the error that `pair` has a value of the wrong type. `template` names the expected type. The error
 * underlines the value if it is a scalar, and otherwise `at`.
 */
export function wrongFieldTypeError(
  pair: Pair,
  value: UnaliasedNode | undefined,
  template: Template,
  at: YamlNode = pair.key,
): Finding {
  const place = value?.kind === 'scalar' ? value : at;
  return tiupShapeError('tiup/wrong-type', place, template, {
    key: pair.key.text,
    found: describeYamlValue(value),
  });
}

function checkNumber(pair: Pair, value: UnaliasedNode, type: PlainType): Finding[] {
  if (value.kind !== 'scalar') return [wrongFieldTypeError(pair, value, wrongType.integer)];
  const number = decodeInt(value);
  // A template expression such as `{{ port }}` has no value yet, so it is not reported.
  if (number === undefined && value.template) return [];
  if (number === undefined) {
    return [
      { ...wrongFieldTypeError(pair, value, wrongType.integer), fixes: removeQuotesFix(value, decodeInt) },
    ];
  }
  const findings: Finding[] = [];
  const hasFraction = value.text.includes('.') && /^[-+]?[0-9_]*\.[0-9]*[1-9]/.test(value.text);
  if (hasFraction) {
    const args = { text: value.text, value: number };
    const fix = {
      title: message(shapeFixTitles.asRead, args),
      safe: true,
      edits: replaceScalar(value, number),
    };
    findings.push(
      newFinding('tiup/truncated-number', 'warning', value, truncatedNumber, { args, fixes: [fix] }),
    );
  }
  if (type !== 'int' && !isPort(number, type === 'ng-port')) {
    findings.push(tiupShapeError('tiup/port-range', value, portRange, { key: pair.key.text, value: number }));
  }
  return findings;
}

/**
 * Returns whether a number is a valid port. 0 means the default. The field `ng_port` also allows -1, which disables
 * ng-monitoring.
 */
function isPort(value: number, allowsDisabling: boolean): boolean {
  return value === 0 || (value >= 1 && value <= 65535) || (allowsDisabling && value === -1);
}

function checkBool(pair: Pair, value: UnaliasedNode): Finding[] {
  if (value.kind === 'scalar' && (decodeBool(value) !== undefined || value.template)) return [];
  const quoteFixes = value.kind === 'scalar' ? removeQuotesFix(value, decodeBool) : [];
  return [{ ...wrongFieldTypeError(pair, value, wrongType.boolean), fixes: quoteFixes }];
}

/** Returns a fix that removes the quotes, if the value is valid without them. */
function removeQuotesFix(value: ScalarNode, decode: (node: ScalarNode) => unknown): Fix[] {
  const isQuoted = value.style === 'single' || value.style === 'double';
  const text = value.text.trim();
  if (!isQuoted || decode({ ...value, text, style: 'plain' }) === undefined) return [];
  return [replacement(message(shapeFixTitles.unquote), true, value, text)];
}

function checkScalars(map: MapNode): Finding[] {
  return entries(map).flatMap((pair) => {
    const value = resolve(pair.value);
    return value === undefined || value.kind === 'scalar'
      ? []
      : [wrongFieldTypeError(pair, value, wrongType.text)];
  });
}

function checkList(pair: Pair, value: UnaliasedNode, itemKind: 'scalar' | 'map'): Finding[] {
  if (value.kind !== 'sequence') return [wrongFieldTypeError(pair, value, wrongType.list)];
  return value.items.flatMap((item) => {
    const node = resolve(item);
    if (node === undefined || node.kind === itemKind || (node.kind === 'scalar' && isNull(node))) return [];
    return [wrongFieldTypeError(pair, node, itemKind === 'scalar' ? wrongType.text : wrongType.map, item)];
  });
}
