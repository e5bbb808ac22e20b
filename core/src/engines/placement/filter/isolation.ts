/** Enforces the isolation level, which keeps copies apart regardless of scores. Source: filters.go, isolationFilter. */
import { type Isolation, isolationIndexOf, isolationKey } from '../location';
import type { Store } from '../model/store';
import { locationOf } from '../store/label';
import { anySource, type StoreFilter } from './store-filter';

/**
 * Returns a filter that keeps a new copy away from `coStores`, the stores that already have one. With the isolation
 * level `rack`, it refuses every target in their racks. If the level is not a location label, the coarsest label is
 * used. If `coStores` is empty, the filter refuses every target, as in PD.
 */
export function isolationFilter(
  isolationLevel: string,
  locationLabels: readonly string[],
  coStores: readonly Store[],
): StoreFilter {
  const depth = isolationIndexOf({ isolationLevel, locationLabels }) + 1;
  const takenLocations = coStores.map((store) => locationOf(store, locationLabels).slice(0, depth));
  return takenLocationsFilter(locationLabels, takenLocations);
}

/**
 * Returns the isolation filter for the locations that already have a copy. Each location must list only the label
 * values down to the isolation level.
 */
export function takenLocationsFilter(
  locationLabels: readonly string[],
  takenLocations: readonly (readonly string[])[],
): StoreFilter {
  const depth = takenLocations[0]?.length ?? 0;
  const takenKeys = new Set(takenLocations.map((location) => isolationKey(location, location.length - 1)));
  return {
    name: 'isolation',
    source: anySource,
    target: (_, store) => {
      if (takenLocations.length === 0) return 'isolation';
      const key = isolationKey(locationOf(store, locationLabels), depth - 1);
      return depth > 0 && takenKeys.has(key) ? 'isolation' : undefined;
    },
    // The details with which a refusal is explained.
    figures: (_, store) => ({
      isolationLevel: locationLabels[depth - 1] ?? '',
      place: locationOf(store, locationLabels)
        .slice(0, depth)
        .map((value) => value || '–')
        .join('/'),
      coStores: takenLocations.length,
    }),
  };
}

/** Returns the most copies of a Region that the isolation level allows on these stores. Without a level it is infinite. */
export function maxIsolatedCopies(isolation: Isolation, stores: readonly Store[]): number {
  const level = isolationIndexOf(isolation);
  if (level < 0) return Number.POSITIVE_INFINITY;
  return new Set(stores.map((store) => isolationKey(locationOf(store, isolation.locationLabels), level)))
    .size;
}
