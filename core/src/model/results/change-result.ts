/** The JSON of `change`: plain data, keys may be added and never renamed within a version. */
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
  /** What differs between the two sides. */
  readonly diff: readonly DiffLine[];
  /** Of all steps, with the waiting for data to move; null where something is refused. */
  readonly minutes: Interval | null;
  /** To run before any step: the variables and shell functions that the commands need. */
  readonly setup: readonly Words[];
  /** The commands that take back step `n` before the next one has begun, the last step first. */
  readonly rollback: readonly { readonly n: number; readonly commands: readonly Words[] }[];
  /** The steps after which no rollback leads to the old cluster, the last first. The rollback of later steps stops there. */
  readonly noRollback: readonly { readonly n: number; readonly reason: Words }[];
  /** Empty where something is refused. */
  readonly steps: readonly ChangeStep[];
  readonly refused: readonly RefusedChange[];
  /** What is allowed, and should be known before. */
  readonly risks: readonly Words[];
  readonly assumptions: readonly Words[];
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
  readonly title: Words;
  /** Ready for a shell; some have several lines. `${NAME}` stands for what no file gives. */
  readonly commands: readonly Words[];
  /** What must hold before. */
  readonly before: readonly Words[];
  readonly waitFor: Words;
  readonly minutes: Interval;
  readonly bottleneck: Words;
  readonly effect: StepEffect;
  readonly ifSkipped: Words;
  readonly undo: Words;
  /** What no rollback brings back. */
  readonly destroys: readonly Words[];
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
  /** PD, TiDB or the TiProxy that applications use is gone for a while. */
  readonly stopsService: boolean;
  readonly sentence: Words;
}

export interface RefusedChange {
  readonly reason: Words;
  readonly subject: Words;
  readonly instead: Words;
  readonly lines: readonly ChangedLine[];
}

/** Whether applications see an outage during a step. */
export function interrupts({ effect }: Pick<Unrendered<ChangeStep>, 'effect'>): boolean {
  return effect.stopsService || effect.unavailable > 0;
}
