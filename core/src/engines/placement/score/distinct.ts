/** How well stores are kept apart. Source: tikv/pd pkg/core/store.go and pkg/schedule/placement/fit.go. */
import { locationCodes } from '../location-codes';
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
  if (labels.length === 0) return 0;
  const codes = locationCodes(labels);
  const all = stores.map((store) => codes.of(store));
  let score = 0;
  for (const [at, a] of all.entries()) {
    for (let other = at + 1; other < all.length; other++) score += codes.pairScore(a, all[other] ?? []);
  }
  return score;
}
