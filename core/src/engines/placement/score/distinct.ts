/**
 * Scores how far apart stores are. The distance of two stores depends on the first location label on which they
 * differ. A coarser label gives a greater distance: two zones are further apart than two racks. Source: tikv/pd
 * pkg/core/store.go and pkg/schedule/placement/fit.go.
 */
import { mapped } from '../../../base/collections/mapped';
import { type LocationCode, type LocationCodes, locationCodes } from '../location-codes';
import type { Store } from '../model/store';

/** Returns the sum of a store's distances from `others`, skipping the store itself. */
export function distinctScore(
  locationLabels: readonly string[],
  others: readonly Store[],
  store: Store,
): number {
  if (locationLabels.length === 0) return 0;
  const codes = locationCodes(locationLabels);
  const code = codes.of(store);
  let score = 0;
  for (const other of others) if (other.id !== store.id) score += codes.pairScore(codes.of(other), code);
  return score;
}

/** Returns the sum of the distances of all pairs of stores. */
export function isolationScore(stores: readonly Store[], locationLabels: readonly string[]): number {
  const codes = locationCodes(locationLabels);
  return sumOfPairs(
    codes,
    stores.map((store) => codes.of(store)),
  );
}

/**
 * Returns a function that computes the isolation score with another store in place of `replacedId`. The locations are
 * encoded only once, because schedulers try many replacements for one Region.
 */
export function isolationScoreWith(
  stores: readonly Store[],
  locationLabels: readonly string[],
  replacedId: number,
): (replacement: Store) => number {
  const codes = locationCodes(locationLabels);
  const locations = mapped(stores, (store) => codes.of(store));
  const replacedIndex = stores.findIndex(({ id }) => id === replacedId);
  return (replacement) => {
    if (replacedIndex >= 0) locations[replacedIndex] = codes.of(replacement);
    return sumOfPairs(codes, locations);
  };
}

function sumOfPairs(codes: LocationCodes, locations: readonly LocationCode[]): number {
  let score = 0;
  for (let first = 0; first < locations.length; first++) {
    for (let second = first + 1; second < locations.length; second++)
      score += codes.pairScore(locations[first] ?? [], locations[second] ?? []);
  }
  return score;
}
