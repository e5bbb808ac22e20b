/** Follows a path of keys and list positions through an object, or through a patch of it. */

import type { MapNode, Pair, Place, SequenceNode, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, find, resolve, textAt } from '../../../base/text/tree/walk';

/** A key of a map, or an item of a list. An item with a `name` is sought by that, as a merge patch does. */
export type Step = string | { readonly index: number; readonly name: string | undefined };

/** What a path leads to. `pair` is set if its last step is a key. */
export interface Reached {
  readonly value: YamlNode | undefined;
  readonly pair?: Pair;
}

export function itemStep(list: SequenceNode, index: number): Step {
  return { index, name: textAt(asMap(list.items[index]), 'name') };
}

/** Returns a step as a JSON pointer has it, without escapes. */
export const stepText = (step: Step) => (typeof step === 'string' ? step : String(step.index));

/** Returns what a path leads to, or undefined if a step is missing. */
export function follow(root: YamlNode | undefined, path: readonly Step[]): Reached | undefined {
  let reached: Reached = { value: root };
  for (const step of path) {
    const node = resolve(reached.value);
    if (typeof step === 'string') {
      const pair = find(asMap(node), step);
      if (pair === undefined) return undefined;
      reached = { value: pair.value, pair };
    } else {
      const items = node?.kind === 'sequence' ? node.items : [];
      const fits = (item: YamlNode | undefined) =>
        step.name === undefined || textAt(asMap(item), 'name') === step.name;
      const value = fits(items[step.index]) ? items[step.index] : items.find(fits);
      if (value === undefined) return undefined;
      reached = { value };
    }
  }
  return reached;
}

/** An operation of a JSON patch that concerns a path. */
export interface JsonOperation {
  readonly node: MapNode;
  /** The steps that lead on within its `value`. It is undefined if the operation concerns only a part below the path. */
  readonly rest: readonly Step[] | undefined;
}

/** Returns the operations whose pointer (RFC 6901) leads to a path, towards it or through it, the latest first. */
export function operationsAt(patch: SequenceNode, path: readonly Step[]): JsonOperation[] {
  return patch.items.toReversed().flatMap((item) => {
    const node = asMap(item);
    const pointer = textAt(node, 'path')?.split('/').slice(1);
    if (node === undefined || pointer === undefined) return [];
    const agrees = path.slice(0, pointer.length).every((step, depth) => {
      const token = pointer[depth]?.replaceAll('~1', '/').replaceAll('~0', '~');
      return token === stepText(step) || (token === '-' && typeof step !== 'string');
    });
    const rest = pointer.length > path.length ? undefined : path.slice(pointer.length);
    return agrees ? [{ node, rest }] : [];
  });
}

/** Returns whether a place lies within another of the same file. */
export function contains(outer: Place, inner: Place): boolean {
  const [a, b] = [absolute(outer), absolute(inner)];
  return a.from <= b.from && b.to <= a.to;
}
