/** Looks up values in a parsed YAML tree. The lookups follow aliases (`*name`) and merge keys (`<<`). */

import type { MapNode, Pair, ScalarNode, SequenceNode, YamlNode } from './node';

/** Follows aliases and returns the target node. Returns undefined for a broken or endless chain. */
export function resolve(node: YamlNode | undefined): Exclude<YamlNode, { kind: 'alias' }> | undefined {
  let current = node;
  for (let steps = 0; current !== undefined && current.kind === 'alias'; steps++) {
    if (steps > 16) return undefined;
    current = current.target;
  }
  return current;
}

export function asMap(node: YamlNode | undefined): MapNode | undefined {
  const resolved = resolve(node);
  return resolved?.kind === 'map' ? resolved : undefined;
}

export function asSequence(node: YamlNode | undefined): SequenceNode | undefined {
  const resolved = resolve(node);
  return resolved?.kind === 'sequence' ? resolved : undefined;
}

export function asScalar(node: YamlNode | undefined): ScalarNode | undefined {
  const resolved = resolve(node);
  return resolved?.kind === 'scalar' ? resolved : undefined;
}

/**
 * Returns the pairs of a map with merge keys (`<<`) resolved as in YAML 1.1. The map's own pairs come first and
 * override the merged pairs.
 */
export function entries(map: MapNode | undefined, depth = 0): readonly Pair[] {
  if (map === undefined) return [];
  if (depth > 16 || map.merges !== true) return map.pairs;
  const ownPairs = map.pairs.filter((pair) => !isMerge(pair));
  const seen = new Set(ownPairs.map((pair) => pair.key.text));
  const merged: Pair[] = [...ownPairs];
  for (const pair of map.pairs.filter(isMerge)) {
    const value = resolve(pair.value);
    const sources = value?.kind === 'sequence' ? value.items.map(asMap) : [asMap(value)];
    for (const source of sources) {
      for (const inherited of entries(source, depth + 1)) {
        if (seen.has(inherited.key.text)) continue;
        seen.add(inherited.key.text);
        merged.push(inherited);
      }
    }
  }
  return merged;
}

/** Returns whether a pair has the merge key `<<`, which includes the pairs of other maps. */
export function isMerge({ key }: Pair): boolean {
  return key.text === '<<' && key.style === 'plain';
}

/** Returns the `merges` field for a new map with these pairs. */
export function mergesOf(pairs: readonly Pair[]): Pick<MapNode, 'merges'> {
  return pairs.some(isMerge) ? { merges: true } : {};
}

/** Returns the pair of a key, with merge keys resolved. If the key is repeated, the last wins, as in most decoders. */
export function find(map: MapNode | undefined, key: string): Pair | undefined {
  if (map === undefined) return undefined;
  if (map.merges === true) return entries(map).findLast(({ key: pairKey }) => pairKey.text === key);
  let lastMatch: Pair | undefined;
  for (const pair of map.pairs) if (pair.key.text === key) lastMatch = pair;
  return lastMatch;
}

/** Returns the map at a path of keys. */
export function mapAt(map: MapNode | undefined, ...keys: readonly string[]): MapNode | undefined {
  let inner = map;
  for (const key of keys) inner = asMap(find(inner, key)?.value);
  return inner;
}

/** Returns the value of a key, if it is a scalar. */
export function scalarAt(map: MapNode | undefined, key: string): ScalarNode | undefined {
  return asScalar(find(map, key)?.value);
}

/** Returns the text of a key's value, if that is a scalar. */
export function textAt(map: MapNode | undefined, key: string): string | undefined {
  return scalarAt(map, key)?.text;
}

/** Returns the items of a key's value, or an empty list if the value is not a list. */
export function itemsAt(map: MapNode | undefined, key: string): readonly YamlNode[] {
  return asSequence(find(map, key)?.value)?.items ?? [];
}

/** Returns the first key of a map, or else the node itself. A finding about a whole map underlines only this token. */
export function firstToken(node: YamlNode): YamlNode {
  return node.kind === 'map' ? (node.pairs[0]?.key ?? node) : node;
}

/** Returns the keys and values below a node that pass a test, in the order of the text. Aliases are not followed. */
export function scalarsWhere(
  root: YamlNode | undefined,
  test: (scalar: ScalarNode) => boolean,
): ScalarNode[] {
  const found: ScalarNode[] = [];
  const visit = (node: YamlNode | undefined): void => {
    if (node?.kind === 'scalar' && test(node)) found.push(node);
    if (node?.kind === 'sequence') for (const item of node.items) visit(item);
    if (node?.kind === 'map')
      for (const { key, value } of node.pairs) {
        visit(key);
        visit(value);
      }
  };
  visit(root);
  return found;
}
