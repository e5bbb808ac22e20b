/** Precomputes the distance of every pair of stores in a cluster. */

import { groupBy } from '../../../base/collections/maps';
import { pairScore } from '../location';
import type { Store } from '../model/store';
import { locationOf } from '../store/label';

/** The scores of all pairs, row by row. It uses doubles if a score may exceed 31 bits. */
export type PairMatrix = Int32Array | Float64Array;

const int32Labels = 5;

/** Returns the scores by these location labels. A pair takes 4 or 8 bytes. */
export function pairMatrix(stores: readonly Store[], locationLabels: readonly string[]): PairMatrix {
  const count = stores.length;
  const matrix = new (locationLabels.length <= int32Labels ? Int32Array : Float64Array)(count * count);
  const located = stores.map((store, index) => ({ index, location: locationOf(store, locationLabels) }));
  // Texts are compared once for all stores of the same location.
  const groups = [...groupBy(located, ({ location }) => JSON.stringify(location)).values()];
  for (const ones of groups) {
    for (const others of groups) {
      const score = pairScore(ones[0].location, others[0].location);
      if (score === 0) continue;
      for (const from of ones) for (const to of others) matrix[from.index * count + to.index] = score;
    }
  }
  return matrix;
}
