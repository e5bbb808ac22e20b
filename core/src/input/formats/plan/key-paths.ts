/** Reads the typed path of a key of the plan file, and finds the paths at which a key's name is valid. */

import { formulaNames } from '../../../engines/formula/catalogue';
import { rankOf } from '../../cluster/level-names';
import { intendedWord } from '../schema/intended-word';
import { childOf, type KeyNode, type KeySpec, stepsOf } from '../schema/key-spec';
import type { PlanEntry } from './entries';
import { planKeys, planTree } from './keys';

/** Matches the index at the end of `disks[1]`. `disks[]` is the first item. */
const itemPattern = /\[(\d{0,6})\]$/;

/** Returns the keys and list indexes of a typed key. `isCollection` says that its value is a map or a list. */
export function keyPath(key: string, isCollection: boolean): PlanEntry['path'] {
  return keyParts(key, isCollection).flatMap((part) => {
    const item = itemPattern.exec(part);
    return item === null ? [part] : [part.slice(0, item.index), Number(item[1])];
  });
}

/** Writes a path as `keyPath` reads it. */
export function printKeyPath(path: PlanEntry['path']): string {
  return path
    .map((key) => (typeof key === 'number' ? `[${key}]` : key))
    .join('.')
    .replaceAll('.[', '[');
}

/** No key of a plan has this many parts, so a longer one is refused for its first parts. */
const maxKeyParts = 12;

/**
 * Splits a key at its dots, except inside the name of a machine or a label. A machine's name ends before the key that
 * is set for it, as in `hosts.10.1.1.11.cpu`. Any part may also be in quotes.
 */
function keyParts(key: string, isCollection: boolean): string[] {
  const parts: readonly string[] = key.match(/(?<=^|\.)(?:"[^"]*"(?=\.|$)|[^.]*)/g) ?? [];
  const unquoted = (path: readonly string[]) =>
    path.slice(0, maxKeyParts).map((part) => part.replace(/^"(.*)"$/, '$1'));
  if (parts[0] !== 'hosts' || parts.length < 3) return unquoted(parts);
  const machineKeys = childOf(childOf(planTree, 'hosts'), 'machine');
  const isKey = (part: string, index: number) =>
    index > 1 && childOf(machineKeys, part.replace(itemPattern, '')) !== undefined;
  const labelsAt = parts.indexOf('labels', 2);
  if (labelsAt > 0 && labelsAt < parts.length - 1)
    return unquoted([
      'hosts',
      parts.slice(1, labelsAt).join('.'),
      'labels',
      parts.slice(labelsAt + 1).join('.'),
    ]);
  // Without a known key, a map is the whole entry of the machine. A single value has a misspelt key.
  const keyAt = parts.some(isKey) ? parts.findLastIndex(isKey) : parts.length - Number(!isCollection);
  return unquoted(['hosts', parts.slice(1, keyAt).join('.'), ...parts.slice(keyAt)]);
}

/** Returns the node of the key at a path, or undefined if a plan file has no such key. */
export function planKeyAt(path: PlanEntry['path']): KeyNode | undefined {
  return path.reduce<KeyNode | undefined>(
    (node, key) => childOf(node, typeof key === 'number' ? '[]' : key),
    planTree,
  );
}

/**
 * Returns the paths at which a key of this name is valid. Those that share most with `context`, the keys above the name,
 * come first. `hardware.default` stands for all components, unless `context` names one.
 */
export function pathsOfKey(name: string, context: readonly string[] = []): string[] {
  const role = context.find((key) => planKeyAt(['hardware', key])) ?? 'default';
  const shared = (steps: readonly string[]) =>
    steps.slice(0, -1).filter((step) => context.includes(step)).length;
  const named = planKeys.filter(({ path }) => `.${path}`.endsWith(`.${name}`));
  const isMeant = ({ path, isNamesake }: KeySpec) =>
    !isNamesake || name.includes('.') || context.includes(stepsOf(path).at(-3) ?? '');
  return [
    ...named.filter(isMeant).map(({ path }) => stepsOf(path)),
    ...(/^\w+$/.test(name) && rankOf(name) !== undefined ? [['hosts', '*', 'labels', name]] : []),
    ...(name.includes('_') && formulaNames().includes(name) ? [['formulas', name]] : []),
  ]
    .filter((steps) => steps[0] !== 'hardware' || steps.length < 3 || steps[1] === role)
    .sort((a, b) => shared(b) - shared(a) || a.length - b.length)
    .map(printKeyPath);
}

/** Returns the name of the key, at any depth, that a word means or resembles. */
export function intendedKeyName(word: string): string | undefined {
  if (pathsOfKey(word).length > 0) return word;
  return intendedWord(word, [...new Set(planKeys.flatMap(({ path }) => /\w+$/.exec(path)?.[0] ?? []))]);
}
