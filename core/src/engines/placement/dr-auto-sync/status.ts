export type DrState = 'sync' | 'async_wait' | 'async' | 'sync_recover';

export interface DrStatus {
  readonly state: DrState;
  /** Changes with every switch; stores and Regions confirm it. PD uses its id allocator, and this model uses a counter. */
  readonly stateId: number;
  /** The ids of the stores that serve alone in the states `async_wait` and `async`, ascending. */
  readonly availableStores: readonly number[];
  readonly asyncStartMs: number | null;
}

export interface DrAutoSyncConfig {
  readonly labelKey: string;
  readonly primary: string;
  readonly dr: string;
  readonly waitStoreTimeoutMs: number;
  /** The minimum duration of `async`, even if the DR site is back. */
  readonly waitRecoverTimeoutMs: number;
  /** The replica counts of the sites. Only versions that do not count by rules use them. */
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

/** The delay of PD's first check after it becomes leader, so that stores can report, and the interval of later checks. */
export const drTimes = { firstLookMs: 60_000, lookMs: 500 } as const;

/** The initial status of a cluster that has used DR auto-sync from the start. */
export const firstDrStatus: DrStatus = switched({ stateId: 0 }, 'sync');

/** Returns the status after a switch to `state`. Resets the fields of the previous state. */
export function switched(
  { stateId }: Pick<DrStatus, 'stateId'>,
  state: DrState,
  more: Partial<Pick<DrStatus, 'availableStores' | 'asyncStartMs'>> = {},
): DrStatus {
  return { state, stateId: stateId + 1, availableStores: [], asyncStartMs: null, ...more };
}
