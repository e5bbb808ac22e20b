/** Validates a scalar of a Kubernetes manifest against its schema: enum, bounds, length and pattern. */

import { cached } from '../../../../base/collections/maps';
import type { Finding } from '../../../../base/findings/finding';
import { fixTo } from '../../../../base/findings/finding';
import { isNearMatch, nearest } from '../../../../base/findings/nearest';
import { type MessageArguments, type Template, tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { Place, ScalarNode, YamlNode } from '../../../../base/text/tree/node';
import { resolveScalar } from '../../../../base/text/tree/scalar';
import { knownValues } from '../../../schemas/operator/known-values';
import type { OpenApiSchema } from '../../../schemas/operator/schema';
import * as messages from '../messages';
import { manifestError } from '../problem';

/** A value under validation, with its path, its schema and its value before the update. */
export interface SchemaContext {
  /** The kind of the manifest, such as `TidbCluster`. */
  readonly kind: string;
  readonly path: string;
  readonly schema: OpenApiSchema;
  /** The place to underline if the value has no token of its own. */
  readonly head: Place;
  readonly node: YamlNode | undefined;
  readonly old: YamlNode | undefined;
  /** The map or list that holds the value. */
  readonly parent?: SchemaContext;
}

const misspeltValue = tr('{key} is “{text}”, which is not one of its values. Did you mean “{nearest}”?');

const regExpCache = new Map<string, RegExp>();
/** The start of the pattern that the schemas use for a Kubernetes quantity, such as `100Gi`. */
const quantityPatternStart = /^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))/.source;

/** Returns a finding for the first constraint of the schema that a scalar breaks. */
export function checkValue({ schema, path }: SchemaContext, scalar: ScalarNode): Finding[] {
  const decoded = resolveScalar(scalar, 'kubernetes');
  if (decoded.type === 'null') return [];
  const { value } = decoded;
  const key = path;
  const text = String(value);
  if (schema.enum !== undefined && !schema.enum.some((allowed) => sameJson(allowed, value))) {
    const allowedValues = schema.enum.map(String).filter((word) => word !== '');
    const suggestion = nearest(text, allowedValues);
    const fixes = suggestion === undefined ? [] : [fixTo(scalar, suggestion)];
    const args = { key, text, wanted: allowedValues.map((word) => `“${word}”`).join(', ') };
    return [manifestError('operator/unsupported-value', scalar, messages.unsupported, args, path, fixes)];
  }
  const known = knownValues.get(path.slice(path.lastIndexOf('.') + 1)) ?? [];
  const meant =
    schema.enum || known.includes(text) ? undefined : known.find((word) => isNearMatch(text, word));
  if (meant !== undefined) {
    const args = { key, text, nearest: meant };
    const finding = manifestError('operator/unsupported-value', scalar, misspeltValue, args, path, [
      fixTo(scalar, meant),
    ]);
    return [{ ...finding, severity: 'warning' }];
  }
  const outOfRange = (template: Template, args: MessageArguments) => [
    manifestError('operator/out-of-range', scalar, template, { key, ...args }, path),
  ];
  if (typeof value === 'number') {
    const integerLimit = schema.format === 'int32' ? 2 ** 31 : Infinity;
    const { minimum = -integerLimit, maximum = integerLimit - 1 } = schema;
    if (value < minimum) return outOfRange(messages.tooSmall, { text, limit: minimum });
    if (value > maximum) return outOfRange(messages.tooLarge, { text, limit: maximum });
  }
  if (typeof value !== 'string') return [];
  const { minLength = 0, maxLength = Infinity, pattern } = schema;
  const { length } = [...text];
  if (length < minLength) return outOfRange(messages.tooShort, { limit: minLength });
  if (length > maxLength) return outOfRange(messages.tooLong, { limit: maxLength });
  if (pattern === undefined || cached(regExpCache, pattern, RegExp).test(value)) return [];
  const fixes = (pattern.startsWith(quantityPatternStart) ? quantitySpellings(text) : []).map((spelling) =>
    fixTo(scalar, spelling),
  );
  return [
    manifestError('operator/pattern', scalar, patternMessage(pattern), { key, text, pattern }, path, fixes),
  ];
}

/** Returns the Kubernetes quantities that a text may mean, such as `1000Gi` and `1000G` for `1000GB`. */
function quantitySpellings(text: string): string[] {
  // A lone `m` is excluded, because it means milli and not mega.
  const [, number, prefix, binaryMarker] = /^(\d+(?:\.\d+)?) *(?!m$)([MGTP])(i?)B?$/i.exec(text) ?? [];
  if (prefix === undefined) return [];
  const decimal = `${number}${prefix.toUpperCase()}`;
  return binaryMarker === '' ? [`${decimal}i`, decimal] : [`${decimal}i`];
}

/** Returns the message for a mismatch. The patterns of a quantity, a version and a name get a plain explanation. */
function patternMessage(pattern: string): Template {
  if (pattern.startsWith(quantityPatternStart)) return messages.invalidQuantity;
  if (pattern.startsWith('^(v)?(0|[1-9]')) return messages.invalidVersion;
  return pattern.startsWith('^[a-z0-9]([-a-z0-9]*[a-z0-9])?(') ? messages.invalidName : messages.pattern;
}
