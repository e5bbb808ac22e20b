/** Reads the operands that several edits share. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';

const badCount = tr('N must be a whole number from 1 to {most}.');

/** The most machines that one edit adds. */
export const maxMachines = 500;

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
  for (const text of words.length === 0 ? [] : words.join(' ').split(/,? (?=\S+=)/)) {
    const [, name, value] = /^(\w+)=(.+)$/.exec(text) ?? [];
    const key = keys.find((one) => one === name?.toLowerCase());
    if (key === undefined || value === undefined || key in pairs) return undefined;
    pairs[key] = value;
  }
  return pairs;
}
