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
  /** What differs between the two sides. */
  readonly diff: readonly DiffLine[];
  /** Of all steps, with the waiting for data to move; null where something is refused. */
  readonly minutes: Interval | null;
  /** To run before any step: the variables and shell functions that the commands need. */
  readonly setup: readonly string[];
  /** The commands that take back step `n` before the next one has begun, the last step first. */
  readonly rollback: readonly { readonly n: number; readonly commands: readonly string[] }[];
  /** The steps after which no rollback leads to the old cluster, the last first. The rollback of later steps stops there. */
  readonly noRollback: readonly { readonly n: number; readonly reason: string }[];
  /** Empty where something is refused. */
  readonly steps: readonly ChangeStep[];
  readonly refused: readonly RefusedChange[];
  /** What is allowed, and should be known before. */
  readonly risks: readonly string[];
  readonly assumptions: readonly string[];
}

/** A node, object, rule or policy that comes (`+`) or goes (`-`), or a value that changes (`~`). */
export interface DiffLine {
  readonly sign: '+' | '-' | '~';
  /** `tikv 10.0.1.9:20160`, `tikv storage.block-cache.capacity`. */
  readonly subject: string;
  /** Null where it is not set. Absent for secrets and long values. */
  readonly from?: string | null;
  readonly to?: string | null;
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
  /** Some of that is data on a disk. */
  readonly deletesData: boolean;
  /** It cannot be taken back, not even with the old values at hand. */
  readonly isFinal: boolean;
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
  /** PD or TiDB is gone for a while. */
  readonly stopsService: boolean;
  readonly sentence: string;
}

export interface RefusedChange {
  readonly reason: string;
  readonly subject: string;
  readonly instead: string;
  readonly lines: readonly ChangedLine[];
}

/** Whether applications see an outage during a step. */
export function interrupts({ effect }: Pick<ChangeStep, 'effect'>): boolean {
  return effect.stopsService || effect.unavailable > 0;
}
