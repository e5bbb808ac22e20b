/** Writes values as YAML text, for edits of a user's file. */

import { sanitizeLine } from '../../messages/sanitize';

/** A value to be written into a file. */
export type EditValue =
  string | number | boolean | null | readonly EditValue[] | { readonly [key: string]: EditValue };

/** Matches the words that some YAML decoder reads as a boolean, as null or as a merge key. */
const reservedWords = /^(?:y|n|yes|no|on|off|true|false|null|~|<<)$/i;

/**
 * Writes a string as YAML, so that every decoder reads it back unchanged, both inside and outside of brackets.
 * Unambiguous words, paths and IP addresses stay unquoted. Other strings are double-quoted.
 */
export function stringText(value: string): string {
  const isWord = /^[A-Za-z_/][\w./@+-]*(?::[\w/][\w./@+-]*)*$/.test(value) && !reservedWords.test(value);
  const isAddress = /^\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?$/.test(value);
  return isWord || isAddress ? value : doubleQuoted(value);
}

/** Returns a double-quoted string with JSON's escapes, which YAML shares. Also escapes characters that YAML forbids. */
export function doubleQuoted(value: string): string {
  const unicodeEscape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value).replace(/[\u007f-\u009f\u2028\u2029\ufeff\ufffd]/g, unicodeEscape);
}

export function isScalarValue(value: EditValue): value is string | number | boolean | null {
  return value === null || typeof value !== 'object';
}

/** Returns a value on one line: a scalar, `[a, b]` or `{ k: v }`. */
export function flowText(value: EditValue): string {
  if (typeof value === 'string') return stringText(value);
  if (isScalarValue(value)) return String(value);
  if (isList(value)) return `[${value.map(flowText).join(', ')}]`;
  const pairs = Object.entries(value).map(([key, inner]) => `${stringText(key)}: ${flowText(inner)}`);
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}

/**
 * Returns the text of `key: value` for a key that starts at `column`. The first line is not indented, and the last
 * has no line break. Lists of scalars are written as `[a, b]`, as is usual in topologies.
 */
export function pairLines(key: string, value: EditValue, column: number, lineBreak: string): string {
  const keyText = `${stringText(key)}:`;
  if (isScalarValue(value) || isFlat(value)) return `${keyText} ${flowText(value)}`;
  const indent = ' '.repeat(column + 2);
  const lines = isList(value)
    ? value.map((item) => itemLines(item, column + 2, lineBreak))
    : Object.entries(value).map(([name, inner]) => pairLines(name, inner, column + 2, lineBreak));
  return [keyText, ...lines.map((line) => indent + line)].join(lineBreak);
}

/** Returns the lines of `- value` at a column, like `pairLines`. */
export function itemLines(value: EditValue, column: number, lineBreak: string): string {
  if (isScalarValue(value) || isFlat(value) || isList(value)) return `- ${flowText(value)}`;
  const indent = ' '.repeat(column + 2);
  const lines = Object.entries(value).map(([key, inner]) => pairLines(key, inner, column + 2, lineBreak));
  return `- ${lines.join(lineBreak + indent)}`;
}

/** Returns whether a collection is written on one line: a list of scalars, or an empty map. */
function isFlat(value: Exclude<EditValue, string | number | boolean | null>): boolean {
  if (isList(value)) return value.every(isScalarValue);
  return Object.keys(value).length === 0;
}

function isList(value: EditValue): value is readonly EditValue[] {
  return Array.isArray(value);
}

/** Returns a YAML comment. Line breaks in the text are replaced, so untrusted text cannot end the comment. */
export function commentLine(text: string): string {
  return `# ${sanitizeLine(text)}`;
}
