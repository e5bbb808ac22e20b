/** Sums and products of intervals, end by end. */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';

export function times(a: Interval, b: Interval): Interval {
  return { low: a.low * b.low, mid: a.mid * b.mid, high: a.high * b.high };
}

export function scaled({ low, mid, high }: Interval, factor: number): Interval {
  return { low: low * factor, mid: mid * factor, high: high * factor };
}

/** Returns an interval of whole numbers, such as bytes or milliseconds. */
export function byEnd(at: (end: keyof Interval) => number): Interval {
  return { low: Math.round(at('low')), mid: Math.round(at('mid')), high: Math.round(at('high')) };
}

export function add(all: readonly Interval[]): Interval {
  return {
    low: sum(all.map(({ low }) => low)),
    mid: sum(all.map(({ mid }) => mid)),
    high: sum(all.map(({ high }) => high)),
  };
}

/** Returns an interval whose ends are worked out when they are first read, because they need samples of the formulas. */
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
