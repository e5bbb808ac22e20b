/** Errors of predictions, summed up. */
import type { Interval } from '#core/base/units/quantity';

/** Interpolated; not a number where there are no values. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (sorted.length - 1) * share;
  const [below = Number.NaN, above = below] = sorted.slice(Math.floor(at));
  return below + (above - below) * (at % 1);
}

/** The median and the 90th percentile of the absolute error in percent, from ratios of predicted to measured. */
export function errorsOf(ratios: readonly number[]): { points: number; median: number; p90: number } {
  const errors = ratios.map((ratio) => 100 * Math.abs(ratio - 1));
  return { points: ratios.length, median: quantile(errors, 0.5), p90: quantile(errors, 0.9) };
}

/** Around `mid`, by the factor within which 80 % of the ratios lie. */
export function band(ratios: readonly number[], mid = 1): Interval {
  const factor = quantile(
    ratios.map((ratio) => Math.max(ratio, 1 / ratio)),
    0.8,
  );
  return { low: mid / factor, mid, high: mid * factor };
}
