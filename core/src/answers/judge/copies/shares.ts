/**
 * Converts a distribution of failed copies into the fractions of Regions that are unavailable, lost or degraded
 * (available, but short of copies). `placed` is always the number of copies that PD has placed for a Region.
 */

import { sum } from '../../../base/collections/sum';
import { spareMembers } from '../../../base/facts/majority';
import type { ShareRange } from '../../../model/results/results';

/** The expected fractions of Regions in each state, 0..1. */
export interface Shares {
  readonly unavailable: number;
  readonly lost: number;
  readonly degraded: number;
}

/** The number of copies of a Region that PD placed, and the number that the rules require. */
export interface PlacedCopies {
  readonly placed: number;
  readonly replicas: number;
}

/** The fewest and the most copies of a Region that can be on failed stores. */
export interface Extremes {
  readonly least: number;
  readonly most: number;
}

/** Returns the number of failed copies that leaves a Region without a quorum. */
export function copiesToBreakQuorum(placed: number): number {
  return spareMembers(placed) + 1;
}

/** Returns the affected fractions of Regions. `chances[x]` is the probability that x copies are on failed stores. */
export function sharesOf(chances: readonly number[], { placed, replicas }: PlacedCopies): Shares {
  const shareWhere = (isCounted: (failedCount: number) => boolean) =>
    roundShare(
      chances.reduce((total, chance, failedCount) => total + (isCounted(failedCount) ? chance : 0), 0),
    );
  const breakingCount = copiesToBreakQuorum(placed);
  return {
    unavailable: shareWhere((failedCount) => placed > 0 && failedCount >= breakingCount),
    lost: shareWhere((failedCount) => placed > 0 && failedCount >= placed),
    degraded: shareWhere((failedCount) => failedCount < breakingCount && placed - failedCount < replicas),
  };
}

/**
 * Returns the range of the unavailable fraction over all placements that PD may choose. These placements have the
 * same mean number of failed copies, because PD balances the stores. They have the same minimum and maximum, because
 * PD isolates the copies.
 */
export function rangeOf(chances: readonly number[], placed: number): ShareRange {
  const mean = sum(chances.map((chance, failedCount) => chance * failedCount));
  return rangeWithin({ mean, ...extremesOf(chances) }, placed);
}

/**
 * Returns the range of the unavailable fraction, given the minimum, mean and maximum number of failed copies per
 * Region. The mean fixes the total, so only the spread of the failed copies can vary:
 * - Best case: each unavailable Region loses the maximum, and all others barely keep their quorum.
 * - Worst case: each unavailable Region barely loses its quorum, and all others lose the minimum.
 */
export function rangeWithin(
  { least, mean, most }: Extremes & { readonly mean: number },
  placed: number,
): ShareRange {
  const breakingCount = copiesToBreakQuorum(placed);
  if (placed === 0 || most < breakingCount) return { low: 0, high: 0 };
  if (least >= breakingCount) return { low: 1, high: 1 };
  return {
    low: roundShare(Math.max(0, (mean - breakingCount + 1) / (most - breakingCount + 1))),
    high: roundShare(Math.min(1, (mean - least) / (breakingCount - least))),
  };
}

/** Returns the fewest and the most failed copies that have a probability above 0. */
export function extremesOf(chances: readonly number[]): Extremes {
  return {
    least: chances.findIndex((chance) => chance > 0),
    most: chances.findLastIndex((chance) => chance > 0),
  };
}

/** Returns the range if only the fewest and the most failed copies are known, and not their mean. */
export function looseRangeOf({ least, most }: Extremes, placed: number): ShareRange {
  const unavailableShareAt = (failedCount: number) =>
    Number(placed > 0 && failedCount >= copiesToBreakQuorum(placed));
  return { low: unavailableShareAt(least), high: unavailableShareAt(most) };
}

/** Returns the range if nothing is known about PD's placement. */
export function rangeForAnyPlacement(
  failedStoreCount: number,
  storeCount: number,
  placed: number,
): ShareRange {
  return looseRangeOf(
    { least: placed - (storeCount - failedStoreCount), most: Math.min(failedStoreCount, placed) },
    placed,
  );
}

/**
 * Rounds a fraction to twelve digits. Sums of probabilities have rounding errors, but twelve digits agree on every
 * computer.
 */
export function roundShare(share: number): number {
  if (share < 1e-12) return 0;
  return share > 1 - 1e-12 ? 1 : Number(share.toPrecision(12));
}
