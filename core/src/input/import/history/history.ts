/** Defines the history of a cluster's used space. All bytes are those of all TiKV on disk, as Grafana shows them. */

import type { Day } from '../../../base/units/day';
import type { Interval } from '../../../base/units/quantity';

/** The file in which `import` keeps the history, relative to the folder of the topology. */
export const historyPath = 'state/history.csv';

export interface HistoryDay {
  readonly date: Day;
  /** The mean of that day. */
  readonly bytes: number;
  /** The number of stores that were seen on that day, if the source tells them apart. */
  readonly stores?: number | undefined;
  /** The smallest change that the source could show, if it rounds its values. */
  readonly roundingBytes?: number | undefined;
  /** True if only a part of the day was measured, so that compactions may distort its mean. */
  readonly isPartial?: boolean | undefined;
}

/** A jump of the used space, such as a bulk load. A drop has negative bytes. */
export interface HistoryStep {
  readonly date: Day;
  readonly bytes: number;
  /** True if such steps recur, and so are a part of the growth. */
  readonly counted: boolean;
}

export interface Trend {
  /** The first day that counts for the growth. */
  readonly since: Day;
  /** Bytes a day, which may be negative. Undefined if less than a week is usable. */
  readonly growth: Interval | undefined;
  readonly steps: readonly HistoryStep[];
  /** The days on which stores came or went. */
  readonly moves: readonly Day[];
  /** The day on which the growth changed for good, and the bytes a day before it. */
  readonly turn?: { readonly date: Day; readonly before: number } | undefined;
}
