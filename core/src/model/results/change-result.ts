/** Defines the JSON of `change`. Within a schema version, keys may be added but never renamed. */
import type { Unrendered, Words } from '../../base/messages/rendered';
import type { Interval } from '../../base/units/quantity';
import type { Warned } from './results';

export interface ChangeResult extends Warned {
  readonly schema: 'regionwise/change/1';
  readonly cluster: string;
  /** The paths of today's topology and of the wanted one. */
  readonly from: string;
  readonly to: string;
  readonly ok: boolean;
  readonly summary: Words;
  /** The differences between the two topologies. */
  readonly diff: readonly DiffLine[];
  /** The duration of all steps, including waits for data to move. Null if anything is refused. */
  readonly minutes: Interval | null;
  /** The lines to run before any step: the variables and shell functions that the commands need. */
  readonly setup: readonly Words[];
  /** The commands that undo step `n` before the next step has begun, last step first. */
  readonly rollback: readonly { readonly n: number; readonly commands: readonly Words[] }[];
  /** The steps after which no rollback restores the old cluster, last first. The rollback of later steps stops there. */
  readonly noRollback: readonly { readonly n: number; readonly reason: Words }[];
  /** The steps in order. Empty if anything is refused. */
  readonly steps: readonly ChangeStep[];
  readonly refused: readonly RefusedChange[];
  /** The risks that do not prevent the change, but should be known beforehand. */
  readonly risks: readonly Words[];
  readonly assumptions: readonly Words[];
}

/** A node, object, rule or policy that is added (`+`) or removed (`-`), or a value that changes (`~`). */
export interface DiffLine {
  readonly sign: '+' | '-' | '~';
  /** What changes, such as `tikv 10.0.1.9:20160` or `tikv storage.block-cache.capacity`. */
  readonly subject: string;
  /** The old and the new value. Null if not set, and absent for secrets and long values. */
  readonly from?: string | null;
  readonly to?: string | null;
}

/** A line in the wanted files, counted from 0. */
export interface ChangedLine {
  readonly path: string;
  readonly line: number;
}

export interface ChangeStep {
  /** The number of the step, counted from 1. */
  readonly n: number;
  readonly title: Words;
  /** Shell commands, some with several lines. `${NAME}` is a placeholder for a value that no file gives. */
  readonly commands: readonly Words[];
  /** The preconditions of the step. */
  readonly before: readonly Words[];
  readonly waitFor: Words;
  readonly minutes: Interval;
  readonly bottleneck: Words;
  readonly effect: StepEffect;
  readonly ifSkipped: Words;
  readonly undo: Words;
  /** The things that no rollback restores. */
  readonly destroys: readonly Words[];
  /** True if `destroys` includes data on a disk. */
  readonly deletesData: boolean;
  /** True if the step cannot be undone, even with the old values. */
  readonly isFinal: boolean;
  readonly lines: readonly ChangedLine[];
}

/** The effect of a step. The first three fields are fractions of the Regions, from 0 to 1; the first two are peaks. */
export interface StepEffect {
  readonly unavailable: number;
  readonly degraded: number;
  readonly leadersMoved: number;
  readonly bytesMoved: number;
  /** The fill of the fullest TiKV disk afterwards. Null if the step moves nothing, or the amount of data is unknown. */
  readonly fill: number | null;
  /** True if PD, TiDB or the TiProxy that applications use is unavailable for a while. */
  readonly stopsService: boolean;
  readonly sentence: Words;
}

export interface RefusedChange {
  readonly reason: Words;
  readonly subject: Words;
  readonly instead: Words;
  readonly lines: readonly ChangedLine[];
}

/** Returns true if applications see an outage during a step. */
export function interrupts({ effect }: Pick<Unrendered<ChangeStep>, 'effect'>): boolean {
  return effect.stopsService || effect.unavailable > 0;
}
