import type { DimensionName } from './dimension';
import type { ByteFamily } from './unit';

/** The low, most likely and high value of an estimate. All three are equal for an exact number. */
export interface Interval {
  readonly low: number;
  readonly mid: number;
  readonly high: number;
}

/**
 * A value in the canonical unit of its dimension, such as bytes or milliseconds (see `dimensions` in `dimension.ts`).
 * The `dimension` tag prevents a duration from being passed as a size.
 */
export interface Quantity<D extends DimensionName = DimensionName> extends Interval {
  readonly dimension: D;
  /**
   * Whether the user wrote a size or a byte rate in decimal units (GB) or binary units (GiB). It is printed the same
   * way.
   */
  readonly family?: ByteFamily;
  /** The currency code of a price that is not in USD. The value is in that currency. */
  readonly currency?: string;
}

export function exactly(value: number): Interval {
  return { low: value, mid: value, high: value };
}

export function isExact(interval: Interval): boolean {
  return interval.low === interval.high;
}
