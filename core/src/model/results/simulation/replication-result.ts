/** The course of DR auto-sync in a simulation. */

import type { Words } from '../../../base/messages/rendered';

/** A state at a moment, and what the loss of the primary site costs in it. */
export interface DrMoment {
  readonly tMs: number;
  readonly state: 'sync' | 'async_wait' | 'async' | 'sync_recover';
  /** Confirmed writes may be missing at the DR site. */
  readonly mayLoseWrites: boolean;
  /** Writes from this moment on may be at the primary site alone; null where all wait for both sites. */
  readonly unsyncedSinceMs: number | null;
  /** The same for people. */
  readonly loss: Words;
}

export interface DrAutoSyncResult {
  /** Each state from its start; the first is that before the first event. */
  readonly states: readonly DrMoment[];
  /** When the primary site failed, where it does not come back. */
  readonly primaryLost: DrMoment | null;
}
