/** Reads the output of `pd-ctl config show [all]`: PD's effective settings, which may differ from its file. */

import type { MapNode, Pair } from '../../../base/text/tree/node';
import { asMap, find, mapAt } from '../../../base/text/tree/walk';

/** Matches the keys of `config show replication`, whose output has no section header. */
const replicationKeys =
  /^(?:max-replicas|location-labels|isolation-level|strictly-match-label|enable-placement-rules(?:-cache)?)$/;

/** Returns the section of a key that was printed without a section. */
export function sectionOfSetting(key: string): 'replication' | 'schedule' {
  return replicationKeys.test(key) ? 'replication' : 'schedule';
}

/** Returns the dump as a map of sections. Older versions and `config show schedule` print the keys without a section. */
export function readConfig(root: MapNode): MapNode {
  const sections = ['replication', 'schedule', 'pd-server'];
  if (sections.some((name) => mapAt(root, name) !== undefined)) return root;
  const isReplication = ({ key }: Pair) => sectionOfSetting(key.text) === 'replication';
  const sectionOf = (name: string, pairs: readonly Pair[]): Pair[] => {
    const [first] = pairs;
    if (first === undefined) return [];
    return [{ ...first, key: { ...first.key, text: name }, value: { ...root, pairs } }];
  };
  return {
    ...root,
    pairs: [
      ...sectionOf('replication', root.pairs.filter(isReplication)),
      ...sectionOf(
        'schedule',
        root.pairs.filter((pair) => !isReplication(pair)),
      ),
    ],
  };
}

/** Merges two configurations field by field. If both have a value, that of `one` wins. */
export function mergeConfigs(one: MapNode, other: MapNode): MapNode {
  const own = one.pairs.map((pair) => {
    const [map, more] = [asMap(pair.value), mapAt(other, pair.key.text)];
    return map === undefined || more === undefined ? pair : { ...pair, value: mergeConfigs(map, more) };
  });
  return { ...one, pairs: [...own, ...other.pairs.filter(({ key }) => find(one, key.text) === undefined)] };
}

/** Returns whether any setting has different values in the two configurations. */
export function configsDiffer(one: MapNode, other: MapNode): boolean {
  return one.pairs.some(({ key, value }) => {
    const more = find(other, key.text)?.value;
    if (value?.kind === 'map' && more?.kind === 'map') return configsDiffer(value, more);
    return value?.kind === 'scalar' && more?.kind === 'scalar' && value.text !== more.text;
  });
}
