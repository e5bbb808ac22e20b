/** Configuration maps, dotted, nested or mixed, as one list of settings with their full keys. */
import { remembered } from '../../base/collections/remembered';
import type { MapNode, Pair, YamlNode } from '../../base/text/tree/node';
import { entries, resolve } from '../../base/text/tree/walk';

/** A setting or a section of a configuration map. */
export interface ConfigEntry {
  /** The full dotted key. */
  readonly key: string;
  /** What stands above the pair: `raftstore` for `capacity` below it; empty for a dotted key at the top. */
  readonly above: string;
  readonly map: MapNode;
  readonly pair: Pair;
  readonly value: Exclude<YamlNode, { kind: 'alias' }> | undefined;
}

/** Deeper than any program nests its keys; aliases may nest for ever. */
const deepest = 12;

/** Every pair of a map and of the maps below it, in the file's order: a section comes before its keys. */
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
