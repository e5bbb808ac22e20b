/**
 * Measures the distance of two stores as PD does: by the first location label on which both have a value and differ,
 * ignoring case. A missing label counts as the same location. Source: tikv/pd pkg/core/store.go, CompareLocation and
 * DistinctScore.
 */

/** A store's values for the location labels, coarse to fine. A missing label is the empty string. */
export type Location = readonly string[];

/** Returns the index of the first level on which two locations differ, or -1. */
export function compareLocation(a: Location, b: Location): number {
  for (let level = 0; level < a.length; level++) {
    const left = a[level] ?? '';
    const right = b[level] ?? '';
    if (left !== '' && right !== '' && left.toLowerCase() !== right.toLowerCase()) return level;
  }
  return -1;
}

/** Returns PD's score of a pair: 100 to the power of the number of levels below the first difference, or 0 if none. */
export function pairScore(a: Location, b: Location): number {
  const level = compareLocation(a, b);
  if (level < 0) return 0;
  let score = 1;
  for (let below = level + 1; below < a.length; below++) score *= 100;
  return score;
}

/**
 * Returns the key that the isolation filter compares: the values from the coarsest label down to the isolation level.
 * The comparison is case-sensitive, and a missing label is empty. Source: tikv/pd pkg/schedule/filter/filters.go,
 * isolationFilter.
 */
export function isolationKey(location: Location, isolationIndex: number): string {
  return JSON.stringify(location.slice(0, isolationIndex + 1));
}
