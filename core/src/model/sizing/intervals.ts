/** Adds and multiplies intervals, end by end. */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';

export function times(a: Interval, b: Interval): Interval {
  return { low: a.low * b.low, mid: a.mid * b.mid, high: a.high * b.high };
}

export function scaled({ low, mid, high }: Interval, factor: number): Interval {
  return { low: low * factor, mid: mid * factor, high: high * factor };
}

/** Returns the interval that has these ends. */
export function atEachEnd(at: (end: keyof Interval) => number): Interval {
  return { low: at('low'), mid: at('mid'), high: at('high') };
}

/** Returns an interval of whole numbers, such as bytes or milliseconds. */
export function byEnd(at: (end: keyof Interval) => number): Interval {
  return atEachEnd((end) => Math.round(at(end)));
}

export function add(all: readonly Interval[]): Interval {
  return atEachEnd((end) => sum(all.map((one) => one[end])));
}

/** Returns an interval whose ends are computed on first use, because they need samples of the formulas. */
export function lazily(at: (end: keyof Interval) => number): Interval {
  const mid = at('mid');
  let low: number | undefined;
  let high: number | undefined;
  return {
    get low() {
      low ??= Math.min(mid, at('low'));
      return low;
    },
    mid,
    get high() {
      high ??= Math.max(mid, at('high'));
      return high;
    },
  };
}
