/**
 * Decides whether one label value is a typo for another value. Members of a series are not typos: `h1` and `h2`,
 * `rack-a` and `rack-b`, or `10-0-1-1` and `10-0-1-2` are one character apart on purpose.
 */
import { editDistance } from '../../base/collections/nearest-words';

/** Returns true if `v` is `w` with one letter or separator inserted, omitted, swapped or mistyped, outside a series. */
export function isValueTypo(v: string, w: string): boolean {
  const [a, b] = [v.toLowerCase(), w.toLowerCase()];
  if (a === b || Math.abs(a.length - b.length) > 1 || shapeOf(a) === shapeOf(b) || editDistance(a, b) !== 1)
    return false;
  const at = firstDifference(a, b);
  if (a.length !== b.length) return !/\d/.test((a.length > b.length ? a : b)[at] ?? '');
  const [x, y] = [a[at] ?? '', b[at] ?? ''];
  if (a[at + 1] === y && b[at + 1] === x) return true;
  if (!/[a-z0-9]/.test(x) && !/[a-z0-9]/.test(y)) return true;
  if (lookAlike.some((pair) => pair.includes(x) && pair.includes(y))) return true;
  return /[a-z]/.test(x) && /[a-z]/.test(y) && inWord(a, at) && inWord(b, at);
}

/** Returns true for a typo that needs no further evidence: it is in a separator, or in a word of four or more letters. */
export function isObviousTypo(v: string, w: string): boolean {
  if (!isValueTypo(v, w)) return false;
  const [a, b] = [v.toLowerCase(), w.toLowerCase()];
  const at = firstDifference(a, b);
  const longer = a.length >= b.length ? a : b;
  const separator = a.length !== b.length && !/[a-z0-9]/.test(longer[at] ?? '');
  return separator || inWord(longer, at);
}

/** Masks the numbers and single letters in a value. Values with the same resulting shape form a series. */
export function shapeOf(value: string): string {
  return value
    .toLowerCase()
    .replace(/[0-9]+/g, '#')
    .replace(/(?<![a-z])[a-z](?![a-z])/g, '@');
}

const lookAlike = ['0o', '1li'];

function firstDifference(a: string, b: string): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return at;
}

/** Returns true if `at` is in a run of at least four letters. The last letter is excluded: it may number a series. */
function inWord(text: string, at: number): boolean {
  let from = at;
  let to = at;
  while (from > 0 && /[a-z]/.test(text[from - 1] ?? '')) from--;
  while (to < text.length && /[a-z]/.test(text[to] ?? '')) to++;
  return to - from >= 4 && at < to - 1;
}
