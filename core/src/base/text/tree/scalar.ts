/** Gives YAML scalars their types and values, exactly as the tool that will read the file does. */

import type { ScalarNode } from './node';

/**
 * The decoder whose rules give a scalar its type. The parsed tree keeps only the text, because the decoders differ:
 * - `tiup`: go-yaml v3, decoding into typed Go fields. The YAML 1.1 words, such as `yes`, `on` and `y`, are booleans
 *   only in a boolean field, which accepts them with or without quotes. Integers may be written 0x1F, 0o17, 017, 0b11
 *   or 4_000, and an integer field truncates a float. A string field accepts any scalar.
 * - `kubernetes`: go-yaml v2 to JSON, then the API server. The YAML 1.1 words are booleans everywhere. A string field
 *   rejects numbers and booleans, and an integer field rejects fractions.
 * - `yaml12`: the core schema of YAML 1.2, for our own files.
 */
export type ScalarProfile = 'tiup' | 'kubernetes' | 'yaml12';

/** A scalar's type and value, regardless of the field that receives it. Integers beyond 2^53 lose precision. */
export type ResolvedScalar =
  | { readonly type: 'null' }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'integer' | 'float'; readonly value: number }
  | { readonly type: 'timestamp' | 'string'; readonly value: string };

/**
 * The reason why a scalar has no usable value. `null`: it is empty, so the default applies. `quoted`: it would be
 * valid without its quotes. `type`: it has another type. `range`: it exceeds 64 bits. `template`: it is a
 * placeholder.
 */
export type ScalarProblem = 'null' | 'quoted' | 'type' | 'range' | 'template';

/** The value of a scalar for a field of a certain type, or the reason why it has none. */
export type FieldValue<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: ScalarProblem };

const tagPrefix = 'tag:yaml.org,2002:';

/** Returns the type and value of a scalar when the decoder expects no particular type. */
export function resolveScalar(node: ScalarNode, profile: ScalarProfile): ResolvedScalar {
  const { tag, text } = node;
  const asString: ResolvedScalar = { type: 'string', value: text };
  if (tag === undefined) return node.style === 'plain' ? resolvePlain(text, profile) : asString;
  // Only the tags of the core types force a type. They do so even if the scalar is quoted.
  if (!tag.startsWith(tagPrefix) || tag === `${tagPrefix}str`) return asString;
  const resolved = resolvePlain(text, profile);
  const isIntegerTaggedAsFloat = tag === `${tagPrefix}float` && resolved.type === 'integer';
  return isIntegerTaggedAsFloat ? { type: 'float', value: resolved.value } : resolved;
}

export function isNull(node: ScalarNode, profile: ScalarProfile): boolean {
  // This runs for every scalar, and the length check rules out most of them quickly.
  return node.text.length <= maxNullLength && resolveScalar(node, profile).type === 'null';
}

const maxNullLength = 'null'.length;

/** Reads a scalar as a 64-bit integer field. */
export function readInteger(node: ScalarNode, profile: ScalarProfile): FieldValue<number> {
  if (node.template) return { ok: false, problem: 'template' };
  const resolved = resolveScalar(node, profile);
  switch (resolved.type) {
    case 'null':
      return { ok: false, problem: 'null' };
    case 'integer':
      return within64Bits(resolved.value);
    case 'float':
      // Only TiUP's decoder silently truncates a fraction.
      if (profile !== 'tiup' && !Number.isInteger(resolved.value)) return { ok: false, problem: 'type' };
      return within64Bits(Math.trunc(resolved.value));
    case 'boolean':
    case 'timestamp':
      return { ok: false, problem: 'type' };
    case 'string':
      return {
        ok: false,
        problem: hasTypeIfUnquoted(node, profile, ['integer', 'float']) ? 'quoted' : 'type',
      };
  }
}

export function readBoolean(node: ScalarNode, profile: ScalarProfile): FieldValue<boolean> {
  if (node.template) return { ok: false, problem: 'template' };
  const resolved = resolveScalar(node, profile);
  if (resolved.type === 'boolean') return { ok: true, value: resolved.value };
  if (resolved.type === 'null') return { ok: false, problem: 'null' };
  if (resolved.type !== 'string') return { ok: false, problem: 'type' };
  // In a boolean field, TiUP's decoder accepts the YAML 1.1 words, with or without quotes.
  const booleanValue = profile === 'tiup' ? yaml11Words.get(node.text) : undefined;
  if (booleanValue !== undefined) return { ok: true, value: booleanValue };
  return { ok: false, problem: hasTypeIfUnquoted(node, profile, ['boolean']) ? 'quoted' : 'type' };
}

/** Returns whether a quoted scalar would have one of these types without its quotes. */
function hasTypeIfUnquoted(
  node: ScalarNode,
  profile: ScalarProfile,
  types: readonly ResolvedScalar['type'][],
): boolean {
  return node.style !== 'plain' && types.includes(resolvePlain(node.text, profile).type);
}

function within64Bits(value: number): FieldValue<number> {
  const fits = value >= -(2 ** 63) && value < 2 ** 63;
  // Adding zero turns -0, the result of truncating -0.5, into 0.
  return fits ? { ok: true, value: value + 0 } : { ok: false, problem: 'range' };
}

const booleans = new Map([
  ...['true', 'True', 'TRUE'].map((word) => [word, true] as const),
  ...['false', 'False', 'FALSE'].map((word) => [word, false] as const),
]);

const yaml11Words = new Map([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
]);

/** Returns the boolean that a word spells, or undefined. All profiles accept `True`; `kubernetes` also accepts `yes`. */
export function booleanOf(text: string | undefined, profile: ScalarProfile = 'yaml12'): boolean | undefined {
  if (text === undefined) return undefined;
  return booleans.get(text) ?? (profile === 'kubernetes' ? yaml11Words.get(text) : undefined);
}

function resolvePlain(text: string, profile: ScalarProfile): ResolvedScalar {
  const resolveNumber = profile === 'yaml12' ? resolveCoreNumber : resolveGoNumber;
  if (/^[0-9]/.test(text)) return resolveNumber(text);
  // This is the fast path: most scalars begin with a character that starts no keyword and no number.
  if (!/^(?:$|[-+.~nNtTfFyYoO])/.test(text)) return { type: 'string', value: text };
  if (/^(?:~|null|Null|NULL)?$/.test(text)) return { type: 'null' };
  const booleanValue = booleanOf(text, profile);
  if (booleanValue !== undefined) return { type: 'boolean', value: booleanValue };
  const infinity = /^([-+]?)\.(?:inf|Inf|INF)$/.exec(text);
  if (infinity !== null) return { type: 'float', value: infinity[1] === '-' ? -Infinity : Infinity };
  if (/^\.(?:nan|NaN|NAN)$/.test(text)) return { type: 'float', value: Number.NaN };
  return resolveNumber(text);
}

/** Resolves a number by the core schema of YAML 1.2. */
function resolveCoreNumber(text: string): ResolvedScalar {
  if (/^[-+]?[0-9]+$/.test(text)) return { type: 'integer', value: Number(text) };
  if (/^0o[0-7]+$/.test(text)) return { type: 'integer', value: Number.parseInt(text.slice(2), 8) };
  if (/^0x[0-9a-fA-F]+$/.test(text)) return { type: 'integer', value: Number.parseInt(text.slice(2), 16) };
  if (/^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/.test(text)) {
    return { type: 'float', value: Number(text) };
  }
  return { type: 'string', value: text };
}

/** Resolves a number as go-yaml v2 and v3 do: as a timestamp, or else a Go integer literal, or else a float. */
function resolveGoNumber(text: string): ResolvedScalar {
  const asString: ResolvedScalar = { type: 'string', value: text };
  if (/^[1-9][0-9]{0,14}$/.test(text)) return { type: 'integer', value: Number(text) };
  if (!/^[-+.0-9]/.test(text)) return asString;
  if (/^[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?:$|[Tt ])/.test(text)) return { type: 'timestamp', value: text };
  const withoutUnderscores = text.startsWith('.') ? text : text.replaceAll('_', '');
  const integer = /^([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))$/.exec(
    withoutUnderscores,
  );
  if (integer !== null) {
    const [, sign, hex, binary, octal, decimal] = integer;
    const magnitude = Number.parseInt(
      hex ?? binary ?? octal ?? decimal ?? '0',
      hex !== undefined ? 16 : binary !== undefined ? 2 : octal !== undefined ? 8 : 10,
    );
    const value = sign === '-' ? -magnitude : magnitude;
    // An integer that fits neither int64 nor uint64 becomes a float.
    return { type: value >= 2 ** 64 || value < -(2 ** 63) ? 'float' : 'integer', value: value + 0 };
  }
  const isFloat = /^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/.test(withoutUnderscores);
  return isFloat ? { type: 'float', value: Number(withoutUnderscores) } : asString;
}
