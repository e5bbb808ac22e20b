/** What can be asked about elections. */

import type { RaftstoreSettings } from '../raft/tikv/settings';
import type { HangTimers } from './hang';

/**
 * How stores are lost:
 * - `crash`: the processes end and their connections break at once.
 * - `silence`: hosts lose the network: only unanswered pings tell.
 * - `power`: the same, and the stores lose what they have not synced.
 * - `pause`: the processes stand still and answer no pings. To the others that is `silence`.
 * - `hang`: the raftstore is stuck, and the connections answer pings. Requests and PD wake the Regions.
 * - `deaf`: the stores still send and hear nothing: a leader keeps its followers quiet until it steps down.
 */
export type Loss = 'crash' | 'silence' | 'power' | 'pause' | 'hang' | 'deaf';

/** Regions lose the store of their leader. */
export interface ElectionQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** How many voters keep running; other stores than the leader's may be lost with it. */
  readonly survivors: number;
  readonly how: Loss;
  /** For a `hang`. Without it only the checks for stale peers wake a Region. */
  readonly hang?: HangTimers | undefined;
  /**
   * The share of Regions, from 0 to 1, that nobody reads or writes when it happens: they hibernate where the settings
   * let them. No file tells it; half is assumed.
   */
  readonly quietShare?: number;
  /** One way between two stores. */
  readonly latencyMs?: number;
}

/** Regions without a quorum get stores back. */
export interface ReturnQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** How many voters kept running. */
  readonly survivors: number;
  /** How many come back, one after another within one tick; 1 is assumed. */
  readonly returning?: number;
  /** The stores lose power, and what they have not synced. */
  readonly isPowerCut?: boolean;
}

export type Question = ElectionQuestion | ReturnQuestion;

/**
 * When the others see that their connection is broken, in milliseconds from the first on and before the second. Of a
 * process that ended they hear at once, but a store tells its Regions one after another: half a second is assumed. A
 * silent host is pinged within 10 s, and has 3 s to answer. Source: tikv/tikv src/server/config.rs,
 * `grpc-keepalive-time` and `grpc-keepalive-timeout`.
 */
export const noticedMs: Readonly<Record<Loss, readonly [number, number]>> = {
  crash: [1, 500],
  silence: [3000, 13_000],
  power: [3000, 13_000],
  pause: [3000, 13_000],
  deaf: [3000, 13_000],
  hang: [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY],
};
