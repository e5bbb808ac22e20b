/**
 * Converts a distribution of failed copies into the fractions of Regions that are unavailable, lost or one copy
 * short.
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
export interface Copies {
  readonly placed: number;
  readonly replicas: number;
}

/** The fewest and the most copies of a Region that can be on failed stores. */
export interface Extremes {
  readonly least: number;
  readonly most: number;
}

/** Returns the number of failed copies that leaves a Region without a quorum. */
export function breaking(placed: number): number {
  return spareMembers(placed) + 1;
}

/** Returns the affected fractions of Regions. `chances[x]` is the probability that x copies are on failed stores. */
export function sharesOf(chances: readonly number[], { placed, replicas }: Copies): Shares {
  const share = (keep: (gone: number) => boolean) =>
    tidy(chances.reduce((total, chance, gone) => total + (keep(gone) ? chance : 0), 0));
  const breaks = breaking(placed);
  return {
    unavailable: share((gone) => placed > 0 && gone >= breaks),
    lost: share((gone) => placed > 0 && gone >= placed),
    degraded: share((gone) => gone < breaks && placed - gone < replicas),
  };
}

/**
 * Returns the range of the unavailable fraction over all placements. Balanced stores fix the mean number of failed
 * copies, and isolation fixes the minimum and maximum. The fraction is lowest if the unavailable Regions lose the
 * maximum and all others lose `breaking` - 1. It is highest if the unavailable Regions lose exactly `breaking` and
 * all others lose the minimum.
 */
export function rangeOf(chances: readonly number[], placed: number): ShareRange {
  const mean = sum(chances.map((chance, gone) => chance * gone));
  return rangeWithin({ mean, ...extremesOf(chances) }, placed);
}

/** Returns the range of the unavailable fraction from the minimum, mean and maximum number of failed copies. */
export function rangeWithin(
  { least, mean, most }: Extremes & { readonly mean: number },
  placed: number,
): ShareRange {
  const breaks = breaking(placed);
  if (placed === 0 || most < breaks) return { low: 0, high: 0 };
  if (least >= breaks) return { low: 1, high: 1 };
  return {
    low: tidy(Math.max(0, (mean - breaks + 1) / (most - breaks + 1))),
    high: tidy(Math.min(1, (mean - least) / (breaks - least))),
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
  const isBroken = (gone: number) => Number(placed > 0 && gone >= breaking(placed));
  return { low: isBroken(least), high: isBroken(most) };
}

/** Returns the range if nothing is known about PD's placement, and `failed` of the `stores` fail. */
export function anyPlacement(failed: number, stores: number, placed: number): ShareRange {
  return looseRangeOf({ least: placed - (stores - failed), most: Math.min(failed, placed) }, placed);
}

/** Rounds a fraction to twelve digits. Sums of probabilities have rounding errors, but that many agree on every machine. */
export function tidy(share: number): number {
  if (share < 1e-12) return 0;
  return share > 1 - 1e-12 ? 1 : Number(share.toPrecision(12));
}
