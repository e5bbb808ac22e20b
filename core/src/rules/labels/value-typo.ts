/**
 * Decides whether one label value is a typo for another value. Members of a series are not typos: `h1` and `h2`,
 * `rack-a` and `rack-b`, or `10-0-1-1` and `10-0-1-2` are one character apart on purpose.
 */
import { editDistance } from '../../base/collections/nearest-words';

/**
 * Returns true if `value` is `intended` with one letter or separator inserted, omitted, swapped or mistyped, and the
 * two are not members of one series.
 */
export function isValueTypo(value: string, intended: string): boolean {
  const [a, b] = [value.toLowerCase(), intended.toLowerCase()];
  if (a === b || Math.abs(a.length - b.length) > 1 || shapeOf(a) === shapeOf(b) || editDistance(a, b) !== 1)
    return false;
  const index = firstDifference(a, b);
  // One character is inserted or omitted. A digit does not count, because it numbers a series.
  if (a.length !== b.length) return !/\d/.test((a.length > b.length ? a : b)[index] ?? '');
  const [charA, charB] = [a[index] ?? '', b[index] ?? ''];
  // Two neighbouring characters are swapped.
  if (a[index + 1] === charB && b[index + 1] === charA) return true;
  // One separator stands for another.
  if (!/[a-z0-9]/.test(charA) && !/[a-z0-9]/.test(charB)) return true;
  if (lookAlikeGroups.some((group) => group.includes(charA) && group.includes(charB))) return true;
  // One letter stands for another inside a word.
  return /[a-z]/.test(charA) && /[a-z]/.test(charB) && isInsideWord(a, index) && isInsideWord(b, index);
}

/** Returns true for a typo that needs no further evidence: it is in a separator, or in a word of four or more letters. */
export function isObviousTypo(value: string, intended: string): boolean {
  if (!isValueTypo(value, intended)) return false;
  const [a, b] = [value.toLowerCase(), intended.toLowerCase()];
  const index = firstDifference(a, b);
  const longer = a.length >= b.length ? a : b;
  const isSeparatorTypo = a.length !== b.length && !/[a-z0-9]/.test(longer[index] ?? '');
  return isSeparatorTypo || isInsideWord(longer, index);
}

/**
 * Masks the numbers and single letters in a value: `rack-a1` becomes `rack-@#`. Values with the same shape form a
 * series.
 */
export function shapeOf(value: string): string {
  return value
    .toLowerCase()
    .replace(/[0-9]+/g, '#')
    .replace(/(?<![a-z])[a-z](?![a-z])/g, '@');
}

/** Groups of characters that are easily mistaken for each other. */
const lookAlikeGroups = ['0o', '1li'];

function firstDifference(a: string, b: string): number {
  let index = 0;
  while (index < a.length && a[index] === b[index]) index++;
  return index;
}

/**
 * Returns true if `index` is in a word of at least four letters. The last letter does not count, because it may mark a
 * series, as in `zonea` and `zoneb`.
 */
function isInsideWord(text: string, index: number): boolean {
  let from = index;
  let to = index;
  while (from > 0 && /[a-z]/.test(text[from - 1] ?? '')) from--;
  while (to < text.length && /[a-z]/.test(text[to] ?? '')) to++;
  return to - from >= 4 && index < to - 1;
}
