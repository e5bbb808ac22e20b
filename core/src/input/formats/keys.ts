/**
 * Looks up keys in configuration maps in any spelling: `a.b.c: v`, `a: {b: {c: v}}` or `a: {b.c: v}`. TiUP merges
 * these spellings into one tree, so readers and rules must treat them as equal.
 */

import { remembered } from '../../base/collections/remembered';
import type { MapNode, Pair, YamlNode } from '../../base/text/tree/node';
import { asMap, entries, resolve } from '../../base/text/tree/walk';

/** A pair that was found by its path, with its value. */
export interface Found {
  readonly pair: Pair;
  readonly value: YamlNode | undefined;
}

/** Returns every pair whose dotted path is `path`, in the file's order. Several results contradict each other. */
export function findAll(map: MapNode | undefined, path: string): Found[] {
  const found: Found[] = [];

  for (const pair of entries(map)) {
    const key = pair.key.text;
    if (key === path) found.push({ pair, value: pair.value });
    else if (isBelow(path, key)) found.push(...findAll(asMap(pair.value), path.slice(key.length + 1)));
  }
  return found;
}

function isBelow(path: string, parent: string): boolean {
  return path.length > parent.length && path[parent.length] === '.' && path.startsWith(parent);
}

/** Returns the last pair with this path, because a later spelling overrides an earlier one in most decoders. */
export function findPath(map: MapNode | undefined, path: string): Found | undefined {
  return findAll(map, path).at(-1);
}

/** A pair below a path. `rest` is the remainder of its own path, such as `zone` for `server.labels.zone`. */
export interface FoundBelow extends Found {
  readonly rest: string;
}

/** Returns every pair one level below `path` in any spelling, such as the labels of `server.labels`. */
export function findBelow(map: MapNode | undefined, path: string): FoundBelow[] {
  const found: FoundBelow[] = [];

  for (const pair of entries(map)) {
    const key = pair.key.text;
    if (key === path) {
      for (const child of entries(asMap(pair.value)))
        found.push({ pair: child, value: child.value, rest: child.key.text });
    } else if (isBelow(key, path)) {
      found.push({ pair, value: pair.value, rest: key.slice(path.length + 1) });
    } else if (isBelow(path, key)) {
      found.push(...findBelow(asMap(pair.value), path.slice(key.length + 1)));
    }
  }
  return found;
}

/** A setting or a section of a configuration map. */
export interface ConfigEntry {
  /** The full dotted key. */
  readonly key: string;
  /** The path of the parent, such as `raftstore` for a nested `capacity`. Empty for a top-level key. */
  readonly above: string;
  readonly map: MapNode;
  readonly pair: Pair;
  readonly value: Exclude<YamlNode, { kind: 'alias' }> | undefined;
}

/** The nesting limit. No program nests its keys so deeply, but aliases could nest without end. */
const deepest = 12;

/** Returns every pair of a map and its nested maps, in the file's order. A section comes before its keys. */
export const configEntries = remembered((map: MapNode): readonly ConfigEntry[] => {
  const found: ConfigEntry[] = [];
  walk(map, '', 0, found);
  return found;
});

function walk(map: MapNode, above: string, depth: number, found: ConfigEntry[]): void {
  for (const pair of entries(map)) {
    const key = above === '' ? pair.key.text : `${above}.${pair.key.text}`;
    const value = resolve(pair.value);
    found.push({ key, above, map, pair, value });
    if (value?.kind === 'map' && depth < deepest) walk(value, key, depth + 1, found);
  }
}
