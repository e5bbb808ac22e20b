/** Defines the result of `regionwise maintenance`: whether machines may be stopped on purpose, and in which waves. */

import type { Words } from '../../base/messages/rendered';
import type { NextStep } from './next-step';
import type { OutcomeStatus } from './outcome';
import type { Warned } from './results';
import type { Remarked } from './statements/remark';

/** What stops as a whole: a machine, a Kubernetes Node, or a Pod whose Node is unknown. */
export type MachineKind = 'machine' | 'node' | 'pod';

export interface MaintenanceResult extends Warned, Remarked {
  readonly schema: 'regionwise/maintenance/1';
  readonly cluster: string;
  readonly path: string;
  /** The failure domains that `--stop` names. Empty if every machine stops. */
  readonly stop: readonly string[];
  /** The time that each machine stays off. */
  readonly forMs: number;
  readonly kind: MachineKind;
  /** The answer for all named parts at once. Null without `--stop`. */
  readonly together: Together | null;
  readonly waves: readonly Wave[];
  /** The machines that cannot stop even alone. They are in no wave. */
  readonly blocked: readonly BlockedMachine[];
  /** The machines that are down already. They are in no wave. */
  readonly down: readonly string[];
  readonly totalMs: number;
  /** The steps outside the waves. They settle what the files leave open, cure an obstacle, or undo what an earlier job left. */
  readonly next: readonly NextStep[];
  readonly assumptions: readonly Words[];
}

export interface Together {
  readonly answer: 'safe' | 'unsafe' | 'unknown';
  /** The share of all Regions that would certainly have no majority. */
  readonly unavailable: number;
}

/** Machines that stop at the same time. */
export interface Wave {
  readonly machines: readonly string[];
  /** The ids of the nodes that stop. */
  readonly nodes: readonly string[];
  /** The zone, or the widest other domain, that has all stores of the wave, such as `zone=z1`. */
  readonly domain?: string;
  /** It is never `failed`. */
  readonly status: OutcomeStatus;
  /** The highest use of a CPU while the wave is off, and with all nodes up. Absent if no file gives the load. */
  readonly cpu?: {
    readonly role: string;
    readonly at: number;
    readonly before: number;
    readonly isGuess?: true;
  };
  /** The time from the first check until the leaders may return. */
  readonly ms: number;
  readonly steps: readonly NextStep[];
}

export interface BlockedMachine {
  readonly machine: string;
  /** The ids of the nodes that would stop. */
  readonly nodes: readonly string[];
  /** Why it cannot stop, and what would change that. */
  readonly reason: Words;
}
