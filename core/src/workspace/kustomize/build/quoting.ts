/**
 * Gives scalars the types that they have in Kustomize's output. Kustomize reads YAML 1.2, in which `yes` is a string. A
 * merged value takes the quotes of the value that it replaces, so `8` over `"4"` gives `"8"`. Source: kyaml, `FieldSetter`.
 */

import { remembered } from '../../../base/collections/remembered';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { resolve, scalarsWhere } from '../../../base/text/tree/walk';
import { isString, mapPairs, stringAt, withValue } from './nodes';

/** The scalars whose quotes in Kustomize's memory differ from their style, which here has to tell their type. */
const hasQuotes = new WeakMap<ScalarNode, boolean>();

function withQuotes(scalar: ScalarNode, isQuoted: boolean): ScalarNode {
  const copy = isString(scalar) ? { ...scalar } : stringAt(scalar, scalar.text);
  hasQuotes.set(copy, isQuoted);
  return copy;
}

/** Returns a map in which words such as `yes` and `off` are strings. */
export const withoutOldBooleans = remembered(
  (map: MapNode): MapNode =>
    mapPairs(map, (pair) => withValue(pair, pair.value && valueWithoutOldBooleans(pair.value))),
);

function valueWithoutOldBooleans(node: YamlNode): YamlNode {
  const value = resolve(node);
  if (value === undefined) return node;
  if (value.kind === 'scalar') {
    const isOld = value.text.length <= 3 && booleanOf(value.text, 'kubernetes') !== undefined;
    return isOld && !isString(value) ? withQuotes(value, false) : node;
  }
  if (value.kind === 'map') {
    const map = withoutOldBooleans(value);
    return map === value ? node : map;
  }
  const items = value.items.map(valueWithoutOldBooleans);
  return items.every((item, index) => item === value.items[index]) ? node : { ...value, items };
}

const scalarsOf = remembered((root: MapNode) => new Set(scalarsWhere(root, () => true)));

/** Returns whether a key or a value has passed through JSON. `rewritten` is the result of the last JSON patch. */
export function isRewritten(scalar: ScalarNode, rewritten: MapNode | undefined): boolean {
  return rewritten !== undefined && (scalar.block.via !== undefined || scalarsOf(rewritten).has(scalar));
}

/** Returns the value that a strategic merge patch leaves in the place of `old`. */
export function mergedScalar(old: ScalarNode, patch: ScalarNode, rewritten: MapNode | undefined): ScalarNode {
  // After a JSON patch, only the strings that need quotes have them.
  const isQuoted = isRewritten(old, rewritten) ? needsQuotes(old) || old.text.includes('\n') : quotesOf(old);
  if (isQuoted === quotesOf(patch) || (!isQuoted && !isString(patch))) return patch;
  return withQuotes(patch, isQuoted);
}

/** Returns a value that a merge passes without a change. A string that looks like another type gets quotes then. */
export function passedScalar(scalar: ScalarNode): ScalarNode {
  return hasQuotes.get(scalar) === false && needsQuotes(scalar) ? withQuotes(scalar, true) : scalar;
}

function needsQuotes(scalar: ScalarNode): boolean {
  return isString(scalar) && stringAt(scalar, scalar.text).style !== 'plain';
}

function quotesOf(scalar: ScalarNode): boolean {
  return hasQuotes.get(scalar) ?? scalar.style !== 'plain';
}
