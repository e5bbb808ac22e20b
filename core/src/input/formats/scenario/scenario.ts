/**
 * Defines the parsed form of a scenario: timed failures, recoveries and operations, and expectations. Times are in
 * milliseconds. A `Sourced` value has its place in the file.
 */

import type { Place } from '../../../base/text/tree/node';
import type { Sourced } from '../../cluster/source';
import type { scenarioOperations } from './keys';

export interface Scenario {
  readonly path: string;
  readonly place: Place;
  /** The path of the topology file to simulate. */
  readonly topology?: Sourced<string>;
  readonly seed: number;
  /** The fraction of the disk space that is in use at the start, from 0 to 1. */
  readonly fill?: Sourced<number>;
  /** The number of Regions at the start. */
  readonly regions?: Sourced<number>;
  /** Set to `plan` to apply the plan's writes and growth throughout the simulation. */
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

/** An operation, written as `do: scaleIn` and so on. `action` decides which of the other fields apply. */
export interface DoEvent {
  readonly kind: 'do';
  readonly atMs: number;
  readonly place: Place;
  readonly action: ScenarioOperation;
  /** For `set`: the settings to change. */
  readonly config: readonly ScenarioSetting[];
  readonly store?: Sourced<string>;
  readonly topology?: Sourced<string>;
  readonly table?: Sourced<string>;
  /** For `write`: the rate in bytes per second. */
  readonly rate?: Sourced<number>;
  /** For `write`: how long the writes last. */
  readonly forMs?: Sourced<number>;
  /** For `delete`: the fraction of the rows to remove. */
  readonly share?: Sourced<number>;
  /** For `split`: the number of Regions to cut the table into. */
  readonly regions?: Sourced<number>;
}

export type FailureMode =
  | { readonly kind: 'crash' | 'hang' | 'pause' | 'power' | 'fullDisk' }
  | { readonly kind: 'partition'; readonly from?: string; readonly to?: string; readonly oneWay: boolean }
  | { readonly kind: 'slowDisk'; readonly factor: number }
  | { readonly kind: 'clock'; readonly byMs: number };

/** The default slowdown factor of a slow disk. It is large enough for every version of TiKV to detect. */
export const defaultDiskSlowdown = 1000;

export type ScenarioOperation = (typeof scenarioOperations)[number];

/** A setting such as `schedule.max-store-down-time: 2h`, with its value as written. */
export interface ScenarioSetting {
  readonly key: string;
  readonly value: string;
  readonly at: Place;
}

export type ComparisonSign = '<' | '<=' | '>' | '>=' | '=' | '!=';

export interface Expectation {
  readonly place: Place;
  /** The expectation as written, on one line. */
  readonly text: string;
  /** A key of the `simulate` command's result, or a short name such as `downtime`. */
  readonly metric: string;
  readonly comparison: ComparisonSign;
  /** The value in the metric's unit: milliseconds, bytes or a fraction from 0 to 1. */
  readonly value: number;
  /** For the metric `rto`: the percentile over the Regions, from 0 to 100. */
  readonly percentile?: number;
  /** The time from which the expectation must hold. */
  readonly fromMs?: number;
  /** The time at which the expectation must hold, in milliseconds, or the end of the run. */
  readonly at?: number | 'end';
  /** For the metric `usedShare`: the store to measure. */
  readonly store?: string;
}
