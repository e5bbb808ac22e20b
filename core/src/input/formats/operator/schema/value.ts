/** Validates a scalar against its schema: enum, bounds, length and pattern. */

import { cached } from '../../../../base/collections/maps';
import type { Finding } from '../../../../base/findings/finding';
import { fixTo } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import type { Arguments, Template } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { Place, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { resolveScalar } from '../../../../base/text/tree/scalar';
import type { Schema } from '../../../schemas/operator/schema';
import * as messages from '../messages';
import { problem } from '../problem';

/** A value under validation, with its path, its schema and its value before the update. */
export interface At {
  readonly kind: string;
  readonly path: string;
  readonly schema: Schema;
  /** The place to underline if the value has no token of its own. */
  readonly head: Place;
  readonly node: YamlNode | undefined;
  readonly old: YamlNode | undefined;
}

const patterns = new Map<string, RegExp>();
const quantity = /^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))/.source;

export function checkValue({ schema, path }: At, scalar: ScalarNode): Finding[] {
  const read = resolveScalar(scalar, 'kubernetes');
  if (read.type === 'null') return [];
  const { value } = read;
  const key = path;
  const text = String(value);
  if (schema.enum !== undefined && !schema.enum.some((allowed) => sameJson(allowed, value))) {
    const words = schema.enum.map(String).filter((word) => word !== '');
    const near = nearest(text, words);
    const fixes = near === undefined ? [] : [fixTo(scalar, near)];
    const args = { key, text, wanted: words.map((word) => `“${word}”`).join(', ') };
    return [problem('operator/unsupported-value', scalar, messages.unsupported, args, path, fixes)];
  }
  const outOfRange = (template: Template, args: Arguments) => [
    problem('operator/out-of-range', scalar, template, { key, ...args }, path),
  ];
  if (typeof value === 'number') {
    const width = schema.format === 'int32' ? 2 ** 31 : Infinity;
    const { minimum = -width, maximum = width - 1 } = schema;
    if (value < minimum) return outOfRange(messages.tooSmall, { text, limit: minimum });
    if (value > maximum) return outOfRange(messages.tooLarge, { text, limit: maximum });
  }
  if (typeof value !== 'string') return [];
  const { minLength = 0, maxLength = Infinity, pattern } = schema;
  const { length } = [...text];
  if (length < minLength) return outOfRange(messages.tooShort, { limit: minLength });
  if (length > maxLength) return outOfRange(messages.tooLong, { limit: maxLength });
  if (pattern === undefined || cached(patterns, pattern, RegExp).test(value)) return [];
  const fixes = (pattern.startsWith(quantity) ? quantitySpellings(text) : []).map((spelling) =>
    fixTo(scalar, spelling),
  );
  return [problem('operator/pattern', scalar, patternMessage(pattern), { key, text, pattern }, path, fixes)];
}

/** Returns the Kubernetes quantities that a text may mean, such as `1000Gi` and `1000G` for `1000GB`. */
function quantitySpellings(text: string): string[] {
  const [, number, prefix, binary] = /^(\d+(?:\.\d+)?) *(?!m$)([MGTP])(i?)B?$/i.exec(text) ?? [];
  if (prefix === undefined) return [];
  const decimal = `${number}${prefix.toUpperCase()}`;
  return binary === '' ? [`${decimal}i`, decimal] : [`${decimal}i`];
}

/** Returns the message for a pattern. The three common patterns get a plain explanation instead of the expression. */
function patternMessage(pattern: string): Template {
  if (pattern.startsWith(quantity)) return messages.noQuantity;
  if (pattern.startsWith('^(v)?(0|[1-9]')) return messages.noVersion;
  return pattern.startsWith('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(') ? messages.noName : messages.pattern;
}
