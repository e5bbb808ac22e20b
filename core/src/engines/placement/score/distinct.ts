/** How well stores are kept apart. Source: tikv/pd pkg/core/store.go and pkg/schedule/placement/fit.go. */
import { type LocationCode, locationCodes } from '../location-codes';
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

/** Serves one score after the other: schedulers ask for millions. */
const places: LocationCode[] = [];

/** How far stores are from one another, over all pairs. `replacement` stands in for the store with the id `replaced`. */
export function isolationScore(
  stores: readonly Store[],
  labels: readonly string[],
  replaced?: number,
  replacement?: Store,
): number {
  if (labels.length === 0) return 0;
  const codes = locationCodes(labels);
  let count = 0;
  for (const store of stores)
    places[count++] = codes.of(store.id === replaced ? (replacement ?? store) : store);
  let score = 0;
  for (let one = 0; one < count; one++) {
    for (let other = one + 1; other < count; other++)
      score += codes.pairScore(places[one] ?? [], places[other] ?? []);
  }
  return score;
}
