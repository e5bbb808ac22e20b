/** Guesses PD's `location-labels` from the labels of the stores. */

import { groupBy } from '../../base/collections/maps';
import type { Instance } from './cluster';
import { rankOf } from './level-names';

/**
 * Returns the well-known location keys that most stores have, from coarse to fine: `zone` before `rack`. If `rankOf`
 * ranks two keys equally, the one with more values is finer.
 */
export function likelyLevels(stores: readonly Instance[]): string[] {
  // A Pod without labels uses the location that the plan gives it.
  const labels = stores.flatMap(({ labels: storeLabels, host, plannedDomains = [] }) =>
    storeLabels.length === 0 && host === undefined ? plannedDomains : storeLabels,
  );
  return [...groupBy(labels, ({ key }) => key.toLowerCase()).values()]
    .flatMap((labelsWithKey) => {
      const [{ key }] = labelsWithKey;
      const rank = rankOf(key);
      const values = new Set(labelsWithKey.map(({ value }) => value)).size;
      return rank === undefined || labelsWithKey.length * 2 <= stores.length ? [] : { key, rank, values };
    })
    .sort((a, b) => a.rank - b.rank || a.values - b.values)
    .map(({ key }) => key);
}
