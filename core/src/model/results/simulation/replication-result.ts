/** Describes the states of DR auto-sync during a simulation. */

import type { Words } from '../../../base/messages/rendered';

/** A state at one moment, and the data that losing the primary site would cost in that state. */
export interface DrMoment {
  readonly tMs: number;
  readonly state: 'sync' | 'async_wait' | 'async' | 'sync_recover';
  /** True if confirmed writes may be missing at the DR site. */
  readonly mayLoseWrites: boolean;
  /** The time since which writes may exist only at the primary site. Null if all writes wait for both sites. */
  readonly unsyncedSinceMs: number | null;
  /** The possible loss, in words. */
  readonly loss: Words;
}

export interface DrAutoSyncResult {
  /** Each state with its start time. The first is the state before the first event. */
  readonly states: readonly DrMoment[];
  /** The moment at which the primary site failed, if it does not come back. */
  readonly primaryLost: DrMoment | null;
}
