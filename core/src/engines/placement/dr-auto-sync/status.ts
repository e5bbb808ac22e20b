/**
 * Defines the status and the settings of DR auto-sync, in which PD switches between synchronous and asynchronous
 * replication from a primary data center to a disaster recovery (DR) data center.
 */

export type DrState = 'sync' | 'async_wait' | 'async' | 'sync_recover';

export interface DrStatus {
  readonly state: DrState;
  /**
   * Identifies one switch of state. Stores and Regions report the id back to confirm the switch. The real PD uses its
   * id allocator, and this model uses a counter.
   */
  readonly stateId: number;
  /**
   * In `async_wait` and `async`: the ids of the stores that keep serving without the other data center, in ascending
   * order.
   */
  readonly availableStores: readonly number[];
  /** When the state `async` began. Null in the other states. */
  readonly asyncStartMs: number | null;
}

export interface DrAutoSyncConfig {
  /** The store label that names the data center. `primary` and `dr` are its two values. */
  readonly labelKey: string;
  readonly primary: string;
  readonly dr: string;
  /** How long a store must be without a heartbeat to count as down. */
  readonly waitStoreTimeoutMs: number;
  /** The minimum duration of `async`, even if the DR data center is back. */
  readonly waitRecoverTimeoutMs: number;
  /**
   * This and `drReplicas` are the numbers of voters in the two data centers. Only older PD versions use them; newer
   * ones take the numbers from the placement rules.
   */
  readonly primaryReplicas: number;
  readonly drReplicas: number;
}

export const defaultDrAutoSync: DrAutoSyncConfig = {
  labelKey: '',
  primary: '',
  dr: '',
  waitStoreTimeoutMs: 60_000,
  waitRecoverTimeoutMs: 0,
  primaryReplicas: 0,
  drReplicas: 0,
};

/** The timing of PD's checks of the stores. A new PD leader delays its first check so that the stores can report. */
export const drTimes = { firstCheckDelayMs: 60_000, checkIntervalMs: 500 } as const;

/** The initial status of a cluster that has used DR auto-sync from the start. */
export const firstDrStatus: DrStatus = switchedDrStatus({ stateId: 0 }, 'sync');

/** Returns the status after a switch to `state`. Resets the fields of the previous state. */
export function switchedDrStatus(
  { stateId }: Pick<DrStatus, 'stateId'>,
  state: DrState,
  stateFields: Partial<Pick<DrStatus, 'availableStores' | 'asyncStartMs'>> = {},
): DrStatus {
  return { state, stateId: stateId + 1, availableStores: [], asyncStartMs: null, ...stateFields };
}
