/**
 * Describes the states of DR auto-sync during a simulation. In this mode of PD, writes are replicated synchronously
 * from a primary data centre to one for disaster recovery (DR), and asynchronously while the DR data centre is
 * unreachable.
 */

import type { Words } from '../../../base/messages/rendered';

/** The state of DR auto-sync at one moment, and which data would be lost if the primary data centre failed then. */
export interface DrMoment {
  readonly tMs: number;
  readonly state: 'sync' | 'async_wait' | 'async' | 'sync_recover';
  /** True if confirmed writes may be missing in the DR data centre. */
  readonly mayLoseWrites: boolean;
  /**
   * The time since which writes may exist only in the primary data centre. Null if all writes wait for both data
   * centres.
   */
  readonly unsyncedSinceMs: number | null;
  /** The possible loss, in words. */
  readonly loss: Words;
}

export interface DrAutoSyncResult {
  /** Each state with its start time. The first is the state before the first event. */
  readonly states: readonly DrMoment[];
  /** The moment at which the primary data centre failed. Null if it does not fail, or comes back. */
  readonly primaryLost: DrMoment | null;
}
