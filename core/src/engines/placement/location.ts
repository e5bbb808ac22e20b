/**
 * Measures the distance of two stores as PD does: by the first location label on which both have a value and differ,
 * ignoring case. A missing label counts as the same location. Source: tikv/pd pkg/core/store.go, CompareLocation and
 * DistinctScore.
 */

import type { PdRule } from './model/rule';

/** A store's values for the location labels, coarse to fine. A missing label is the empty string. */
export type LocationValues = readonly string[];

/** Returns the index of the first level on which both locations have a value and the values differ, or -1. */
export function compareLocation(a: LocationValues, b: LocationValues): number {
  for (let level = 0; level < a.length; level++) {
    const left = a[level] ?? '';
    const right = b[level] ?? '';
    if (left !== '' && right !== '' && left.toLowerCase() !== right.toLowerCase()) return level;
  }
  return -1;
}

/**
 * Returns PD's score for the distance between two locations. It is 0 if they do not differ, 1 if they first differ on
 * the finest level, and 100 times as much for each coarser level.
 */
export function pairScore(a: LocationValues, b: LocationValues): number {
  const level = compareLocation(a, b);
  if (level < 0) return 0;
  let score = 1;
  for (let finerLevel = level + 1; finerLevel < a.length; finerLevel++) score *= 100;
  return score;
}

/** The part of a rule, or of PD's replication settings, that keeps copies apart. */
export type Isolation = Pick<PdRule, 'isolationLevel' | 'locationLabels'>;

/**
 * Returns the index of the isolation level among the location labels, or -1 if there is no isolation level. As in PD,
 * a level that is not among the labels counts as the coarsest label.
 */
export function isolationIndexOf({ isolationLevel, locationLabels }: Isolation): number {
  if (isolationLevel === '' || locationLabels.length === 0) return -1;
  return Math.max(0, locationLabels.indexOf(isolationLevel));
}

/**
 * Returns the key by which PD enforces the isolation level: two copies must not have the same key. It holds the
 * values from the coarsest label down to the isolation level. Unlike the distance above, it is case-sensitive, and
 * treats a missing label as an empty value. Source: tikv/pd pkg/schedule/filter/filters.go, isolationFilter.
 */
export function isolationKey(location: LocationValues, isolationIndex: number): string {
  return JSON.stringify(location.slice(0, isolationIndex + 1));
}
