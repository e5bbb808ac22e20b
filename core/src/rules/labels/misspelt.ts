/** Label keys that were meant for a location label of another spelling. */

import { nearest } from '../../base/findings/nearest';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Instance, Label } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { type Level, type Locations, labelOf } from '../locations';
import { isLabelKey } from './key-pattern';

/**
 * The label of a store that was meant for a level: the store has none of exactly that name, and a key of no
 * other use that is nearly it.
 */
export function misspeltKey(store: Instance, level: string, levels: readonly Level[]): Label | undefined {
  // A name that TiKV refuses was not meant by anybody.
  if (!isLabelKey(level) || store.labels.some((label) => label.key === level)) return undefined;
  const used = new Set(levels.map(({ name }) => name));
  // Of `zone` and `zoe` the one that names a place is right, however many stores have it.
  const isSlip = (key: string) => rankOf(key) === undefined || rankOf(level) !== undefined;
  return store.labels.find(({ key }) => !used.has(key) && isSlip(key) && nearest(key, [level]) !== undefined);
}

/** The levels that no store has, not even misspelt. */
export function unusedLevels({ levels, stores }: Locations): Level[] {
  return levels.filter(
    ({ name }) =>
      !isTemplate(name) &&
      stores.every(
        ({ instance }) =>
          labelOf(instance, name) === undefined && misspeltKey(instance, name, levels) === undefined,
      ),
  );
}

/**
 * The key that all stores carry where the location labels have another: `az` for `dc`. Only where it is
 * clear: one level that none has, one key that all have and the list lacks.
 */
export function replacementLevel(locations: Locations): string | undefined {
  const unused = unusedLevels(locations);
  if (unused.length !== 1) return undefined;
  const tikv = locations.stores.map(({ instance }) => instance);
  const names = new Set(locations.levels.map(({ name }) => name.toLowerCase()));
  const keys = new Set(tikv.flatMap((store) => store.labels.map(({ key }) => key)));
  const spare = [...keys].filter(
    (key) =>
      !isTemplate(key) &&
      !names.has(key.toLowerCase()) &&
      tikv.every((store) => labelOf(store, key) !== undefined),
  );
  return spare.length === 1 ? spare[0] : undefined;
}
