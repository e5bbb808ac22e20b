/** Splits the text of an edit, and reads the operands that several edits share. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { rankOf } from '../../input/cluster/level-names';
import { builtInDomainKinds } from '../../model/description/failures/failure-domain';

const badCount = tr('N must be a whole number from 1 to {most}.');

const unclear = tr(
  'It is unclear which of these labels belong together. Join those of one location with slashes, and separate locations with commas, as in `zone=z1/rack=r1,zone=z2`.',
);

/** The most machines that one edit adds. */
export const maxMachines = 500;

/** Splits a text at its spaces. A list stays one word, with plain commas, whichever separators and spaces it was typed with. */
export function wordsOf(text: string): string[] {
  return text
    .replace(/\s+/g, ' ')
    .replace(/ ?= ?/g, '=')
    .replace(/ ?[,;，；、] ?/g, ',')
    .replace(/^,|,$/g, '')
    .split(' ')
    .filter(Boolean);
}

/** Returns the items of a list, which spaces may separate too. */
export function itemsOf(text: string): string[] {
  return wordsOf(text)
    .flatMap((word) => word.split(','))
    .filter(Boolean);
}

/** Splits words at each comma before a `KEY=`, as in `count=6,disk=3TB`. Other commas belong to a value. */
export function operandsOf(words: readonly string[]): string[] {
  return words.flatMap((word) => word.split(/,(?=[^,=]+=)/));
}

/** Returns the key of a word such as `zone=z1` in lower case, or an empty text. */
function keyOf(word: string): string {
  return word.slice(0, Math.max(0, word.indexOf('='))).toLowerCase();
}

/** Reads one location, such as `zone=z1 rack=r2` or a bare name, as a path. Returns undefined if the words are none. */
export function locationIn(words: readonly string[]): string | undefined {
  const operands = operandsOf(words);
  return operands.length === 1 || (operands.length > 1 && operands.every(keyOf))
    ? operands.join('/')
    : undefined;
}

/**
 * Reads a list of failure domains, and returns it as `--fail` takes it. Different labels with a space between them are
 * one location. All locations must then have the same labels: in `zone=z1 rack=r1 rack=r2`, r2 would be in every zone.
 */
export function domainsIn(words: readonly string[]): Result<string> {
  const isLabel = (key: string) => key !== '' && builtInDomainKinds.every((kind) => kind !== key);
  const locations: string[][] = [];
  for (const word of words)
    for (const [index, item] of word.split(',').entries()) {
      const [last, key] = [locations.at(-1), keyOf(item)];
      const narrows =
        index === 0 && isLabel(key) && last?.map(keyOf).every((one) => isLabel(one) && one !== key);
      if (narrows) last?.push(item);
      else locations.push([item]);
    }
  const shapes = new Set(locations.map((labels) => labels.map(keyOf).join()));
  return shapes.size > 1 && locations.some(({ length }) => length > 1)
    ? refused(unclear)
    : { ok: true, result: locations.map((labels) => labels.join('/')).join(',') };
}

/**
 * Splits the words of `move` and `place` into the machines, which are the first word, and the operands that say where.
 * Refuses `zone=z1 rack=r2 zone=z3`, where the rack may belong to either.
 */
export function machinesAndPlaces(words: readonly string[]): Result<[machines: string, places: string[]]> {
  const [machines = '', ...rest] =
    words.length === 1 && operandsOf(words).length === 2 ? operandsOf(words) : words;
  const places = operandsOf(rest);
  const [key, next = '', ...later] = [machines, ...places].map(keyOf);
  const isCoarser = (rankOf(next) ?? Infinity) < (rankOf(key ?? '') ?? -Infinity);
  return key && later.includes(key) && !isCoarser
    ? refused(unclear)
    : { ok: true, result: [machines, places] };
}

/** Reads a whole number from 1 to `most`. */
export function countOf(text: string, most: number): Result<number> {
  const count = Number(text);
  return /^\d+$/.test(text) && count >= 1 && count <= most
    ? { ok: true, result: count }
    : refused(badCount, { most });
}

/**
 * Reads pairs such as `cpu=16 memory=64 GiB`. Returns undefined if a key is not one of `keys`, is repeated, or has no
 * value.
 */
export function pairsOf<Key extends string>(
  words: readonly string[],
  keys: readonly Key[],
): Partial<Record<Key, string>> | undefined {
  const pairs: Partial<Record<Key, string>> = {};
  for (const text of words.length === 0
    ? []
    : operandsOf(words)
        .join(' ')
        .split(/ (?=\S+=)/)) {
    const [, name, value] = /^(\w+)=(.+)$/.exec(text) ?? [];
    const key = keys.find((one) => one.toLowerCase() === name?.toLowerCase());
    if (key === undefined || value === undefined || key in pairs) return undefined;
    pairs[key] = value;
  }
  return pairs;
}
