/** Enforces the isolation level, which keeps copies apart regardless of scores. Source: filters.go, isolationFilter. */
import { isolationKey } from '../location';
import type { Store } from '../model/store';
import { locationOf } from '../store/label';
import { anySource, type StoreFilter } from './store-filter';

/**
 * Returns a filter that refuses a target whose labels down to the isolation level equal those of a store with a copy.
 * A level that is not a location label counts as the coarsest. If no store has a copy, it refuses every target, as in
 * PD.
 */
export function isolationFilter(
  isolationLevel: string,
  locationLabels: readonly string[],
  coStores: readonly Store[],
): StoreFilter {
  const depth = Math.max(locationLabels.indexOf(isolationLevel), 0) + 1;
  const tuples = coStores.map((store) => locationOf(store, locationLabels).slice(0, depth));
  return isolationTupleFilter(locationLabels, tuples);
}

/** Returns the isolation filter for label values that are already known to be taken. */
export function isolationTupleFilter(
  locationLabels: readonly string[],
  taken: readonly (readonly string[])[],
): StoreFilter {
  const depth = taken[0]?.length ?? 0;
  const keys = new Set(taken.map((tuple) => isolationKey(tuple, tuple.length - 1)));
  return {
    name: 'isolation',
    source: anySource,
    target: (_, store) => {
      if (taken.length === 0) return 'isolation';
      const key = isolationKey(locationOf(store, locationLabels), depth - 1);
      return depth > 0 && keys.has(key) ? 'isolation' : undefined;
    },
    figures: (_, store) => ({
      isolationLevel: locationLabels[depth - 1] ?? '',
      place: locationOf(store, locationLabels)
        .slice(0, depth)
        .map((value) => value || '–')
        .join('/'),
      coStores: taken.length,
    }),
  };
}
