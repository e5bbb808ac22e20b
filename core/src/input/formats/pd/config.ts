/** Reads the output of `pd-ctl config show [all]`: PD's effective settings, which may differ from its file. */

import type { MapNode, Pair } from '../../../base/text/tree/node';
import { asMap, find, mapAt } from '../../../base/text/tree/walk';

/** Matches the keys of `config show replication`, whose output has no section header. */
const replicationKeys =
  /^(?:max-replicas|location-labels|isolation-level|strictly-match-label|enable-placement-rules(?:-cache)?)$/;

/** Returns the section to which a key belongs, for output that has no section headers. */
export function sectionOfSetting(key: string): 'replication' | 'schedule' {
  return replicationKeys.test(key) ? 'replication' : 'schedule';
}

/** Returns the dump as a map of sections. Older versions and `config show schedule` print the keys without a section. */
export function readConfig(root: MapNode): MapNode {
  const sections = ['replication', 'schedule', 'pd-server'];
  if (sections.some((name) => mapAt(root, name) !== undefined)) return root;
  const isReplication = ({ key }: Pair) => sectionOfSetting(key.text) === 'replication';
  const asSection = (name: string, pairs: readonly Pair[]): Pair[] => {
    const [first] = pairs;
    if (first === undefined) return [];
    // The new section has no text in the file, so it borrows the position of its first key.
    return [{ ...first, key: { ...first.key, text: name }, value: { ...root, pairs } }];
  };
  return {
    ...root,
    pairs: [
      ...asSection('replication', root.pairs.filter(isReplication)),
      ...asSection(
        'schedule',
        root.pairs.filter((pair) => !isReplication(pair)),
      ),
    ],
  };
}

/** Merges two configurations field by field. If both have a value, that of `preferred` wins. */
export function mergeConfigs(preferred: MapNode, other: MapNode): MapNode {
  const mergedPairs = preferred.pairs.map((pair) => {
    const [map, otherMap] = [asMap(pair.value), mapAt(other, pair.key.text)];
    return map === undefined || otherMap === undefined
      ? pair
      : { ...pair, value: mergeConfigs(map, otherMap) };
  });
  return {
    ...preferred,
    pairs: [...mergedPairs, ...other.pairs.filter(({ key }) => find(preferred, key.text) === undefined)],
  };
}

/** Returns whether any setting has different values in the two configurations. */
export function configsDiffer(one: MapNode, other: MapNode): boolean {
  return one.pairs.some(({ key, value }) => {
    const otherValue = find(other, key.text)?.value;
    if (value?.kind === 'map' && otherValue?.kind === 'map') return configsDiffer(value, otherValue);
    return value?.kind === 'scalar' && otherValue?.kind === 'scalar' && value.text !== otherValue.text;
  });
}
