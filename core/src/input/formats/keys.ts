/**
 * Looks up keys in configuration maps in any spelling: `a.b.c: v`, `a: {b: {c: v}}` or `a: {b.c: v}`. TiUP merges
 * these spellings into one tree, so readers and rules must treat them as equal.
 */

import { remembered } from '../../base/collections/remembered';
import type { MapNode, Pair, YamlNode } from '../../base/text/tree/node';
import { asMap, entries, resolve } from '../../base/text/tree/walk';

/** A key-value pair that was found by its dotted path. `value` is the pair's value. */
export interface Found {
  readonly pair: Pair;
  readonly value: YamlNode | undefined;
}

/**
 * Returns every pair whose dotted path is `path`, in the file's order. There are several if the file sets a key in
 * several spellings.
 */
export function findAll(map: MapNode | undefined, path: string): Found[] {
  const matches: Found[] = [];

  for (const pair of entries(map)) {
    const key = pair.key.text;
    if (key === path) matches.push({ pair, value: pair.value });
    else if (isBelow(path, key)) matches.push(...findAll(asMap(pair.value), path.slice(key.length + 1)));
  }
  return matches;
}

/** Returns whether the dotted `path` continues `parent`, as `a.b.c` continues `a.b`. */
function isBelow(path: string, parent: string): boolean {
  return path.length > parent.length && path[parent.length] === '.' && path.startsWith(parent);
}

/** Returns the last pair with this path, because a later spelling overrides an earlier one in most decoders. */
export function findPath(map: MapNode | undefined, path: string): Found | undefined {
  return findAll(map, path).at(-1);
}

/**
 * A pair below a given path. `rest` is the remainder of the pair's path. Below `server.labels`, the pair
 * `server.labels.zone` has the rest `zone`.
 */
export interface FoundBelow extends Found {
  readonly rest: string;
}

/** Returns every pair one level below `path` in any spelling, such as the labels of `server.labels`. */
export function findBelow(map: MapNode | undefined, path: string): FoundBelow[] {
  const matches: FoundBelow[] = [];

  for (const pair of entries(map)) {
    const key = pair.key.text;
    if (key === path) {
      for (const child of entries(asMap(pair.value)))
        matches.push({ pair: child, value: child.value, rest: child.key.text });
    } else if (isBelow(key, path)) {
      matches.push({ pair, value: pair.value, rest: key.slice(path.length + 1) });
    } else if (isBelow(path, key)) {
      matches.push(...findBelow(asMap(pair.value), path.slice(key.length + 1)));
    }
  }
  return matches;
}

/** A setting or a section of a configuration map. */
export interface ConfigEntry {
  /** The full dotted key. */
  readonly key: string;
  /** The path of the parent, such as `raftstore` for a nested `capacity`. Empty for a top-level key. */
  readonly parentPath: string;
  /** The map that contains `pair`. */
  readonly map: MapNode;
  readonly pair: Pair;
  /** The pair's value, with an alias resolved. */
  readonly value: Exclude<YamlNode, { kind: 'alias' }> | undefined;
}

/** The nesting limit. No program nests its keys so deeply, but aliases could nest without end. */
const maxDepth = 12;

/** Returns every pair of a map and its nested maps, in the file's order. A section comes before its keys. */
export const configEntries = remembered((map: MapNode): readonly ConfigEntry[] => {
  const collected: ConfigEntry[] = [];
  collectEntries(map, '', 0, collected);
  return collected;
});

/** Appends the pairs of `map` and of its nested maps to `collected`. */
function collectEntries(map: MapNode, parentPath: string, depth: number, collected: ConfigEntry[]): void {
  for (const pair of entries(map)) {
    const key = parentPath === '' ? pair.key.text : `${parentPath}.${pair.key.text}`;
    const value = resolve(pair.value);
    collected.push({ key, parentPath, map, pair, value });
    if (value?.kind === 'map' && depth < maxDepth) collectEntries(value, key, depth + 1, collected);
  }
}

/** Returns the map, at any depth of `map`, that has this pair itself. */
export function holderOf(map: MapNode | undefined, pair: Pair): MapNode | undefined {
  if (map === undefined || map.pairs.includes(pair)) return map;
  return map.pairs.flatMap(({ value }) => holderOf(asMap(value), pair) ?? [])[0];
}
