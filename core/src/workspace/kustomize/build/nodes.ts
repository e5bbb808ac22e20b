/** Makes changed copies of YAML trees. A copy shares all that has not changed with its original. */

import { remembered } from '../../../base/collections/remembered';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { isNull, resolveScalar } from '../../../base/text/tree/scalar';
import { asMap, asScalar, entries, find, resolve } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';

/** Returns whether a value is missing, empty or `null`. */
export function isNothing(node: YamlNode | undefined): boolean {
  const value = resolve(node);
  return value === undefined || (value.kind === 'scalar' && isNull(value, 'kubernetes'));
}

/** Returns whether Kubernetes reads a scalar as a string. */
export function isString(scalar: ScalarNode): boolean {
  const { type } = resolveScalar(scalar, 'kubernetes');
  return type === 'string' || type === 'timestamp';
}

/** Returns a scalar that is a string, whatever its text looks like. */
export function stringAt({ block, from, to }: Place, text: string): ScalarNode {
  const plain: ScalarNode = { kind: 'scalar', style: 'plain', text, block, from, to };
  if (isTemplate(text)) return { template: true, ...plain };
  return isString(plain) ? plain : { ...plain, style: 'double' };
}

/** Returns a pair at the place of its key. */
export function pairOf(key: ScalarNode, value: YamlNode | undefined): Pair {
  return { block: key.block, from: key.from, to: key.to, key, value };
}

/** Returns a map at a place, such as that of the map which it replaces. */
export function mapOf(
  { block, from, to, flow }: Place & { flow?: boolean },
  pairs: readonly Pair[],
): MapNode {
  return { kind: 'map', flow: flow === true, pairs, block, from, to };
}

/** Returns a map in which a key has this pair, or is left out. */
export function withPair(map: MapNode, key: string, pair: Pair | undefined): MapNode {
  const old = find(map, key);
  if (old === pair) return map;
  if (old === undefined) return mapOf(map, [...entries(map), pair ?? []].flat());
  return mapOf(
    map,
    entries(map).flatMap((one) => (one === old ? (pair ?? []) : one.key.text === key ? [] : one)),
  );
}

/** Changes the map at a path of keys. Missing maps are created at the place `createAt`, if that is given. */
export function withMapAt(
  map: MapNode,
  [key, ...rest]: readonly string[],
  change: (inner: MapNode) => MapNode,
  createAt?: Place,
): MapNode {
  if (key === undefined) return change(map);
  const pair = find(map, key);
  const inner = asMap(pair?.value) ?? (createAt && isNothing(pair?.value) ? mapOf(createAt, []) : undefined);
  if (inner === undefined) return map;
  const value = withMapAt(inner, rest, change, createAt);
  if (value === inner) return map;
  return withPair(map, key, pair ? { ...pair, value } : pairOf(stringAt(inner, key), value));
}

/** Maps the pairs of a map, and leaves out those that become undefined. */
export function mapPairs(map: MapNode, change: (pair: Pair) => Pair | undefined): MapNode {
  const old = entries(map);
  const pairs = old.map(change);
  if (pairs.every((pair, index) => pair === old[index])) return map;
  return mapOf(
    map,
    pairs.filter((pair) => pair !== undefined),
  );
}

/** Returns a pair with this value. */
export function withValue(pair: Pair, value: YamlNode | undefined): Pair {
  return value === pair.value || value === resolve(pair.value) ? pair : { ...pair, value };
}

/** Returns an object whose labels or annotations are all strings. Without any, it loses the key. */
export function withStringsIn(root: MapNode, key: 'labels' | 'annotations'): MapNode {
  return withMapAt(root, ['metadata'], (metadata) => {
    const pair = find(metadata, key);
    const map = asMap(pair?.value);
    if (pair === undefined) return metadata;
    if (map === undefined) return isNothing(pair.value) ? withPair(metadata, key, undefined) : metadata;
    const strings = mapPairs(map, (one) => {
      const scalar = asScalar(one.value);
      if (one.value === undefined) return withValue(one, stringAt(one.key, ''));
      return scalar === undefined || isString(scalar) ? one : withValue(one, stringAt(scalar, scalar.text));
    });
    return withPair(metadata, key, entries(strings).length === 0 ? undefined : withValue(pair, strings));
  });
}

/** Returns how many nodes a tree has if nothing is shared, and how deep they are nested. */
export const extentOf = remembered((node: YamlNode): { readonly count: number; readonly depth: number } => {
  const value = resolve(node);
  const children = value?.kind === 'sequence' ? value.items : entries(asMap(value)).map((pair) => pair.value);
  let [count, depth] = [0, 0];
  for (const child of children) {
    const extent = child === undefined ? { count: 1, depth: 0 } : extentOf(child);
    count += extent.count;
    depth = Math.max(depth, extent.depth);
  }
  return { count: count + 1, depth: depth + 1 };
});
