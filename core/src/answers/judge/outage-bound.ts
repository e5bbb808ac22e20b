/**
 * Bounds an outage by the Region counts of the stores. PD moves only Regions with a quorum off a lost store, so those
 * that remain are no fair sample, and an estimate from the placement is far too low.
 */

import { sum } from '../../base/collections/sum';

/** A lost store may be partly emptied if it has less than this fraction of the live stores' mean Region count. */
const fullShare = 0.9;

/** Returns true if the Region counts suggest that PD has moved Regions off a lost store. */
export function isPartlyRebuilt(lostCounts: readonly number[], liveCounts: readonly number[]): boolean {
  return lostCounts.some((count) => count > 0 && count * liveCounts.length < fullShare * sum(liveCounts));
}

/** Returns the most Regions that can each have `voters` of their voters on the lost stores. */
export function mostWithoutQuorum(lostCounts: readonly number[], voters: number): number {
  const descending = lostCounts.toSorted((a, b) => b - a);
  // A store has at most one voter of a Region. So whatever the `fullest` stores hold, the others must hold the rest.
  const bounds = Array.from(
    { length: voters },
    (_, fullest) => sum(descending.slice(fullest)) / (voters - fullest),
  );
  return Math.floor(Math.min(...bounds));
}
