/** The JSON of `change`: plain data, keys may be added and never renamed within a version. */
import type { Interval } from '../../base/units/quantity';
import type { Warned } from './results';

export interface ChangeResult extends Warned {
  readonly schema: 'regionwise/change/1';
  readonly cluster: string;
  /** The paths of today's topology and of the wanted one. */
  readonly from: string;
  readonly to: string;
  readonly ok: boolean;
  readonly summary: string;
  /** Of all steps, with the waiting for data to move; null where something is refused. */
  readonly minutes: Interval | null;
  /** Lines for the top of a script, one for each variable that the commands need. */
  readonly setup: readonly string[];
  /** The commands that take back step `n` before the next one has begun, the last step first. */
  readonly rollback: readonly { readonly n: number; readonly commands: readonly string[] }[];
  /** Empty where something is refused. */
  readonly steps: readonly ChangeStep[];
  readonly refused: readonly RefusedChange[];
  /** What is allowed, and should be known before. */
  readonly risks: readonly string[];
  readonly assumptions: readonly string[];
}

/** A line of the wanted files, from 0. */
export interface ChangedLine {
  readonly path: string;
  readonly line: number;
}

export interface ChangeStep {
  /** From 1. */
  readonly n: number;
  readonly title: string;
  /** Ready for a shell; some have several lines. `${NAME}` stands for what no file gives. */
  readonly commands: readonly string[];
  /** What must hold before. */
  readonly before: readonly string[];
  readonly waitFor: string;
  readonly minutes: Interval;
  readonly bottleneck: string;
  readonly effect: StepEffect;
  readonly ifSkipped: string;
  readonly undo: string;
  /** What no rollback brings back. */
  readonly destroys: readonly string[];
  readonly lines: readonly ChangedLine[];
}

/** Shares of the Regions, 0..1: the first two at their peaks. */
export interface StepEffect {
  readonly unavailable: number;
  readonly degraded: number;
  readonly leadersMoved: number;
  readonly bytesMoved: number;
  /** Of the fullest TiKV disk afterwards; null where the step moves nothing, or the amount of data is not known. */
  readonly fill: number | null;
  readonly sentence: string;
}

export interface RefusedChange {
  readonly reason: string;
  readonly subject: string;
  readonly instead: string;
  readonly lines: readonly ChangedLine[];
}
