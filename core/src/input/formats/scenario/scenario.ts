/**
 * Defines the parsed form of a scenario: timed failures, recoveries and operations, and expectations. Times are in
 * milliseconds.
 */

import type { Place } from '../../../base/text/tree/node';
import type { Sourced } from '../../cluster/source';
import type { actions } from './keys';

export interface Scenario {
  readonly path: string;
  readonly place: Place;
  readonly topology?: Sourced<string>;
  readonly seed: number;
  /** The fraction of the disks that is in use at the start, from 0 to 1. */
  readonly fill?: Sourced<number>;
  readonly regions?: Sourced<number>;
  /** `plan` if the plan's writes and growth continue during the whole simulation. */
  readonly writes?: Sourced<string>;
  /** The events, sorted by time. */
  readonly events: readonly ScenarioEvent[];
  readonly untilMs?: Sourced<number>;
  readonly expectations: readonly Expectation[];
}

export type ScenarioEvent =
  | {
      readonly kind: 'fail';
      readonly atMs: number;
      readonly place: Place;
      /** The path of a failure domain, or several with commas. */
      readonly domains: Sourced<string>;
      readonly how: FailureMode;
    }
  | { readonly kind: 'heal'; readonly atMs: number; readonly place: Place; readonly domains: Sourced<string> }
  | DoEvent;

export interface DoEvent {
  readonly kind: 'do';
  readonly atMs: number;
  readonly place: Place;
  readonly action: Action;
  readonly config: readonly Setting[];
  readonly store?: Sourced<string>;
  readonly topology?: Sourced<string>;
  readonly table?: Sourced<string>;
  /** The write rate in bytes per second. */
  readonly rate?: Sourced<number>;
  readonly forMs?: Sourced<number>;
  readonly share?: Sourced<number>;
  readonly regions?: Sourced<number>;
}

export type FailureMode =
  | { readonly kind: 'crash' | 'hang' | 'pause' | 'power' | 'fullDisk' }
  | { readonly kind: 'partition'; readonly from?: string; readonly to?: string; readonly oneWay: boolean }
  | { readonly kind: 'slowDisk'; readonly factor: number }
  | { readonly kind: 'clock'; readonly byMs: number };

/** The default slowdown factor of a slow disk. It is large enough for every version of TiKV to detect. */
export const usualSlowness = 1000;

export type Action = (typeof actions)[number];

/** A setting such as `schedule.max-store-down-time: 2h`, with its value as written. */
export interface Setting {
  readonly key: string;
  readonly value: string;
  readonly at: Place;
}

export type Comparison = '<' | '<=' | '>' | '>=' | '=' | '!=';

export interface Expectation {
  readonly place: Place;
  /** The expectation as written, on one line. */
  readonly text: string;
  /** A key of the result of `simulate`, or a short name. */
  readonly metric: string;
  readonly comparison: Comparison;
  /** The value in the metric's unit: milliseconds, bytes or a fraction from 0 to 1. */
  readonly value: number;
  /** The percentile, from 0 to 100. */
  readonly percentile?: number;
  readonly fromMs?: number;
  /** The time at which the expectation must hold, in milliseconds, or the end of the run. */
  readonly at?: number | 'end';
  readonly store?: string;
}
