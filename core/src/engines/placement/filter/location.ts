/**
 * Checks that moving a copy from a source store to a target store does not bring a Region's copies closer together. The
 * measure is PD's distinct score, which is higher for a store that is further from the other copies. Source:
 * filters.go, distinctScoreFilter.
 */
import type { Store } from '../model/store';
import { distinctScore } from '../score/distinct';
import { anySource, type StoreFilter } from './store-filter';

export type LocationPolicy = 'safeguard' | 'improve';

/** Returns a filter that requires a location no worse than the source's (`safeguard`) or a better one (`improve`). */
export function locationFilter(
  policy: LocationPolicy,
  locationLabels: readonly string[],
  regionStores: readonly Store[],
  source: Store,
): StoreFilter {
  const otherStores = regionStores.filter(({ id }) => id !== source.id);
  return locationFloorFilter(
    policy,
    locationLabels,
    otherStores,
    distinctScore(locationLabels, otherStores, source),
  );
}

/** Returns the location filter for a source whose score is already known. */
export function locationFloorFilter(
  policy: LocationPolicy,
  locationLabels: readonly string[],
  otherStores: readonly Store[],
  sourceScore: number,
): StoreFilter {
  const scoreOf = (store: Store) => distinctScore(locationLabels, otherStores, store);
  return {
    name: 'distinct-score',
    source: anySource,
    target: (_, store) => {
      const score = scoreOf(store);
      if (policy === 'safeguard') return score >= sourceScore ? undefined : 'location-worse';
      return score > sourceScore ? undefined : 'location-not-better';
    },
    figures: (_, store) => ({ score: scoreOf(store), sourceScore }),
  };
}
