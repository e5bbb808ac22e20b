/** Defines the parts of the JSON of `size` that follow the data over the coming months. */

import type { Words } from '../../../base/messages/rendered';

/** The amount of data in one month, in bytes of one copy before compression. */
export interface ForecastPoint {
  /** The number of months from now. */
  readonly month: number;
  readonly bytes: number;
  readonly low: number;
  readonly high: number;
}

export interface GrowthLimit {
  /**
   * The limit that the data reaches:
   * - `lowSpace`: PD places no more data.
   * - `headroom`: the plan's headroom is used up.
   * - `regions`: a store has too many Regions.
   */
  readonly limit: 'lowSpace' | 'headroom' | 'regions';
  /** The first month in which the limit is exceeded. 0 if it already is. */
  readonly month: number;
  /** True if `month` is 0. */
  readonly reached: boolean;
  /** The calendar month of `month`, such as `2027-06`. Null if it is unknown. */
  readonly date: string | null;
  /** `month` in the least favourable case. */
  readonly low: number;
  /** `month` in the most favourable case. Null if that case never reaches the limit. */
  readonly high: number | null;
  /** The amount of data at which the limit is reached. */
  readonly bytes: number;
  readonly sentence: Words;
}
