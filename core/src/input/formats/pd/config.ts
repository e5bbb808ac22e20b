/** `pd-ctl config show [all]`: the settings that PD obeys, whatever its file says. */

import type { MapNode, Pair } from '../../../base/text/tree/node';
import { asMap, find, mapAt } from '../../../base/text/tree/walk';

/** Keys of `config show replication`, which comes without its section. */
const replicationKeys =
  /^(?:max-replicas|location-labels|isolation-level|strictly-match-label|enable-placement-rules(?:-cache)?)$/;

/** The section of a key that was printed without one. */
export function sectionOfSetting(key: string): 'replication' | 'schedule' {
  return replicationKeys.test(key) ? 'replication' : 'schedule';
}

/**
 * The dump as sections. Older versions print those of `schedule` alone and without a section, as does
 * `config show schedule`.
 */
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

/** The settings of both, field by field. Where both have a value, that of `one` counts. */
export function mergeConfigs(one: MapNode, other: MapNode): MapNode {
  const own = one.pairs.map((pair) => {
    const [map, more] = [asMap(pair.value), mapAt(other, pair.key.text)];
    return map === undefined || more === undefined ? pair : { ...pair, value: mergeConfigs(map, more) };
  });
  return { ...one, pairs: [...own, ...other.pairs.filter(({ key }) => find(one, key.text) === undefined)] };
}

/** Whether a setting has different values in the two. */
export function configsDiffer(one: MapNode, other: MapNode): boolean {
  return one.pairs.some(({ key, value }) => {
    const more = find(other, key.text)?.value;
    if (value?.kind === 'map' && more?.kind === 'map') return configsDiffer(value, more);
    return value?.kind === 'scalar' && more?.kind === 'scalar' && value.text !== more.text;
  });
}
