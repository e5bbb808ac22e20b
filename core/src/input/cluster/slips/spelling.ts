/** Says how much the spelling of a label value suggests a slip of the hand. All values are in lower case. */

import { editDistance } from '../../../base/collections/nearest-words';

/**
 * Returns the points for `value` being a misspelling of `meant`:
 * - 4 if only the separators differ, as in `sh_b` and `sh-b`;
 * - 2 if a character is left out, doubled, swapped or mistyped;
 * - 1 if a character is appended, which is also how people name a second site;
 * - 0 otherwise. Short names such as `bjidc` and `njidc` differ in one letter on purpose.
 */
export function spellingPoints(value: string, meant: string): number {
  if (withoutSeparators(value) === withoutSeparators(meant)) return 4;
  if (Math.abs(value.length - meant.length) > 1 || editDistance(value, meant) !== 1) return 0;
  if (value.length < meant.length) return 2;
  if (value.length > meant.length) return value.startsWith(meant) && value.at(-1) !== meant.at(-1) ? 1 : 2;
  const index = [...value].findIndex((character, at) => character !== meant[at]);
  const isSwap = value[index + 1] !== meant[index + 1];
  const looksAlike = /^(?:[0o]{2}|[1li]{2})$/.test(`${value[index]}${meant[index]}`);
  const isInsideWord = index >= 2 && /^[a-z]{4}$/.test(meant.slice(index - 2, index + 2));
  return isSwap || looksAlike || isInsideWord ? 2 : 0;
}

/** A separator between two numbers stays, because `1-11` is not `11-1`. */
function withoutSeparators(value: string): string {
  return value.replace(/[-_./ ]+/g, '-').replace(/(?<!\d)-|-(?!\d)/g, '');
}

/** Returns true if a neighbour of `value` in a series exists, as `dc9` for `dc10`, or `rack-a` for `rack-b`. */
export function isInSeries(value: string, exists: (name: string) => boolean): boolean {
  return [...value.matchAll(/\d+|[a-z](?![a-z])/g)].some(({ 0: counter, index }) =>
    [-1, 1].some((step) => {
      const number = `${Number(counter) + step}`;
      const neighbours = /\d/.test(counter)
        ? [number.padStart(counter.length, '0'), ...(counter.startsWith('0') ? [] : [number])]
        : [String.fromCharCode(counter.charCodeAt(0) + step)];
      return neighbours.some((next) =>
        exists(value.slice(0, index) + next + value.slice(index + counter.length)),
      );
    }),
  );
}

/** Masks the numbers and single letters in a value: `rack-a1` becomes `rack-@#`. */
export function shapeOf(value: string): string {
  return value.replace(/\d+/g, '#').replace(/(?<![a-z])[a-z](?![a-z])/g, '@');
}
