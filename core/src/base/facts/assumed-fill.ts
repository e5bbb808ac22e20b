import type { Interval } from '../units/quantity';

/** The used fraction of a typical cluster's disks. `assumedFillOf` decides what is assumed for a given cluster. */
export const typicalFill: Interval = { low: 0.4, mid: 0.6, high: 0.75 };

/** Returns the plausible fills around an assumed one. Real disks may be fuller than a repair allows, so the high end stays. */
export function fillsAround(fill: number): Interval {
  return {
    low: (fill * typicalFill.low) / typicalFill.mid,
    mid: fill,
    high: Math.max(fill, typicalFill.high),
  };
}
