/** Scores how far apart stores are. Source: tikv/pd pkg/core/store.go and pkg/schedule/placement/fit.go. */
import { mapped } from '../../../base/collections/mapped';
import { type LocationCode, type LocationCodes, locationCodes } from '../location-codes';
import type { Store } from '../model/store';

/** Returns the sum of a store's distances from `others`, skipping the store itself. */
export function distinctScore(labels: readonly string[], others: readonly Store[], store: Store): number {
  if (labels.length === 0) return 0;
  const codes = locationCodes(labels);
  const code = codes.of(store);
  let score = 0;
  for (const other of others) if (other.id !== store.id) score += codes.pairScore(codes.of(other), code);
  return score;
}

/** Returns the sum of the distances of all pairs of stores. */
export function isolationScore(stores: readonly Store[], labels: readonly string[]): number {
  const codes = locationCodes(labels);
  return sumOfPairs(
    codes,
    stores.map((store) => codes.of(store)),
  );
}

/** Returns a function that gives the isolation score if a store replaces `replaced`. Schedulers try many for one Region. */
export function isolationScoreWith(
  stores: readonly Store[],
  labels: readonly string[],
  replaced: number,
): (replacement: Store) => number {
  const codes = locationCodes(labels);
  const places = mapped(stores, (store) => codes.of(store));
  const at = stores.findIndex(({ id }) => id === replaced);
  return (replacement) => {
    if (at >= 0) places[at] = codes.of(replacement);
    return sumOfPairs(codes, places);
  };
}

function sumOfPairs(codes: LocationCodes, places: readonly LocationCode[]): number {
  let score = 0;
  for (let one = 0; one < places.length; one++) {
    for (let other = one + 1; other < places.length; other++)
      score += codes.pairScore(places[one] ?? [], places[other] ?? []);
  }
  return score;
}
