/** How well stores are kept apart. Source: tikv/pd pkg/core/store.go and pkg/schedule/placement/fit.go. */
import { mapped } from '../../../base/collections/mapped';
import { type LocationCode, type LocationCodes, locationCodes } from '../location-codes';
import type { Store } from '../model/store';

/** How far a store is from others, summed; itself among them does not count. */
export function distinctScore(labels: readonly string[], others: readonly Store[], store: Store): number {
  if (labels.length === 0) return 0;
  const codes = locationCodes(labels);
  const code = codes.of(store);
  let score = 0;
  for (const other of others) if (other.id !== store.id) score += codes.pairScore(codes.of(other), code);
  return score;
}

/** How far stores are from one another, over all pairs. */
export function isolationScore(stores: readonly Store[], labels: readonly string[]): number {
  const codes = locationCodes(labels);
  return sumOfPairs(
    codes,
    stores.map((store) => codes.of(store)),
  );
}

/** The same with another store in the place of the one with the id `replaced`. Schedulers try many for one Region. */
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
