/** Compares two YAML trees by what Kubernetes gets from them. Comments, styles and the order of keys do not count. */

import type { ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { resolveScalar } from '../../../base/text/tree/scalar';
import { entries, find, resolve } from '../../../base/text/tree/walk';
import { isNothing } from '../build/nodes';
import { itemStep, type Step } from './key-paths';

/** A value that should be different. `value` is undefined if its key should go. */
export interface ValueChange {
  readonly path: readonly Step[];
  readonly value: YamlNode | undefined;
}

/** Returns the smallest differing values. A list that changes its length is one value, and a null is a missing key. */
export function differencesOf(
  before: YamlNode | undefined,
  after: YamlNode | undefined,
  path: readonly Step[] = [],
): ValueChange[] {
  if (before === after) return [];
  const [one, other] = [unlessNull(before), unlessNull(after)];
  if (one?.kind === 'map' && other?.kind === 'map') {
    const keys = new Set([...entries(other), ...entries(one)].map(({ key }) => key.text));
    return [...keys].flatMap((key) =>
      differencesOf(find(one, key)?.value, find(other, key)?.value, [...path, key]),
    );
  }
  if (one?.kind === 'sequence' && other?.kind === 'sequence' && one.items.length === other.items.length)
    return one.items.flatMap((item, index) =>
      differencesOf(item, other.items[index], [...path, itemStep(one, index)]),
    );
  // An item that becomes null stays in its list.
  return isSame(one, other) ? [] : [{ path, value: typeof path.at(-1) === 'string' ? other : after }];
}

/** Returns whether two trees are equal. Here a key whose value is null counts, as it does in a patch. */
export function isSame(first: YamlNode | undefined, second: YamlNode | undefined): boolean {
  const [one, other] = [unlessNull(first), unlessNull(second)];
  if (one === other) return true;
  if (one?.kind === 'scalar' && other?.kind === 'scalar')
    return withoutLastBreak(one) === withoutLastBreak(other) && typeOf(one) === typeOf(other);
  if (one?.kind === 'sequence' && other?.kind === 'sequence')
    return (
      one.items.length === other.items.length &&
      one.items.every((item, index) => isSame(item, other.items[index]))
    );
  if (one?.kind !== 'map' || other?.kind !== 'map' || entries(one).length !== entries(other).length)
    return false;
  return entries(one).every(({ key, value }) => {
    const pair = find(other, key.text);
    return pair !== undefined && isSame(value, pair.value);
  });
}

/** Kustomize trims an inline patch. A string at its end thus loses the last line break, which must not count. */
export const withoutLastBreak = ({ text }: ScalarNode) => (text.endsWith('\n') ? text.slice(0, -1) : text);

export const typeOf = (scalar: ScalarNode) => resolveScalar(scalar, 'kubernetes').type;

/** Returns a node without its aliases, or undefined if it is null. */
export const unlessNull = (node: YamlNode | undefined) => (isNothing(node) ? undefined : resolve(node));

/** The range `[from, to)` of an old list, and the items that replace it. */
export interface Hunk<Item> {
  readonly from: number;
  readonly to: number;
  readonly items: readonly Item[];
}

/** The search for equal items looks at most this far ahead in both lists together, so that it stays quick. */
const lookAhead = 100;

/** Returns the parts in which two lists differ. Each part ends at the nearest pair of equal items. */
export function hunksOf<Item>(
  before: readonly Item[],
  after: readonly Item[],
  areEqual: (one: Item | undefined, other: Item | undefined) => boolean,
): Hunk<Item>[] {
  const nextMatch = (from: number, at: number): readonly [number, number] => {
    for (let distance = 0; distance <= lookAhead; distance++)
      for (let skipped = 0; skipped <= distance; skipped++) {
        const [old, next] = [from + skipped, at + distance - skipped];
        if (old < before.length && next < after.length && areEqual(before[old], after[next]))
          return [old, next];
      }
    return [before.length, after.length];
  };
  const hunks: Hunk<Item>[] = [];
  for (let [from, at] = [0, 0]; from < before.length || at < after.length; ) {
    const [to, end] = nextMatch(from, at);
    if (to > from || end > at) hunks.push({ from, to, items: after.slice(at, end) });
    [from, at] = [to + 1, end + 1];
  }
  return hunks;
}
