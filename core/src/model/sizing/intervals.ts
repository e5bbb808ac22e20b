/**
 * Adds and multiplies intervals. An interval's `low`, `mid` and `high` are all called its ends, and each is computed
 * separately.
 */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';

/** One of the three estimates of an uncertain value: `low`, `mid` or `high`. */
export type IntervalEnd = keyof Interval;

export function times(a: Interval, b: Interval): Interval {
  return { low: a.low * b.low, mid: a.mid * b.mid, high: a.high * b.high };
}

export function scaled({ low, mid, high }: Interval, factor: number): Interval {
  return { low: low * factor, mid: mid * factor, high: high * factor };
}

/** Returns the interval whose ends are the values of `valueAt`. */
export function atEachEnd(valueAt: (end: keyof Interval) => number): Interval {
  return { low: valueAt('low'), mid: valueAt('mid'), high: valueAt('high') };
}

/** Returns the same interval as `atEachEnd`, rounded to whole numbers such as bytes or milliseconds. */
export function roundedAtEachEnd(valueAt: (end: keyof Interval) => number): Interval {
  return atEachEnd((end) => Math.round(valueAt(end)));
}

export function sumIntervals(intervals: readonly Interval[]): Interval {
  return atEachEnd((end) => sum(intervals.map((interval) => interval[end])));
}

/** Returns an interval whose low and high ends are computed on first use, because sampling the formulas is slow. */
export function lazyInterval(valueAt: (end: keyof Interval) => number): Interval {
  const mid = valueAt('mid');
  let low: number | undefined;
  let high: number | undefined;
  return {
    get low() {
      low ??= Math.min(mid, valueAt('low'));
      return low;
    },
    mid,
    get high() {
      high ??= Math.max(mid, valueAt('high'));
      return high;
    },
  };
}
