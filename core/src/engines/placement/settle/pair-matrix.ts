/**
 * Precomputes the distance of every pair of stores in a cluster. The distance is PD's score for the coarsest location
 * label on which the two stores differ. Each label scores a hundred times as much as the next finer one.
 */

import { groupBy } from '../../../base/collections/maps';
import { pairScore } from '../location';
import type { Store } from '../model/store';
import { locationOf } from '../store/label';

/** The distances of all pairs, row by row. It uses doubles if a distance may exceed 31 bits. */
export type PairMatrix = Int32Array | Float64Array;

/** With up to this many labels, the greatest distance is 100⁴ and fits into 31 bits. */
const maxLabelsForInt32 = 5;

/** Returns the distances by these location labels. A pair takes 4 or 8 bytes. */
export function pairMatrix(stores: readonly Store[], locationLabels: readonly string[]): PairMatrix {
  const count = stores.length;
  const matrix = new (locationLabels.length <= maxLabelsForInt32 ? Int32Array : Float64Array)(count * count);
  const located = stores.map((store, index) => ({ index, location: locationOf(store, locationLabels) }));
  // Group the stores by location, so that the label values are compared only once for each pair of locations.
  const groups = [...groupBy(located, ({ location }) => JSON.stringify(location)).values()];
  for (const fromGroup of groups) {
    for (const toGroup of groups) {
      const score = pairScore(fromGroup[0].location, toGroup[0].location);
      if (score === 0) continue;
      for (const from of fromGroup) for (const to of toGroup) matrix[from.index * count + to.index] = score;
    }
  }
  return matrix;
}
