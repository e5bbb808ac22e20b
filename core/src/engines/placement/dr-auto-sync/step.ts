/**
 * Implements PD's state machine for DR auto-sync. It does not model how stores and Regions react to a state. Source:
 * tikv/pd pkg/replication/replication_mode.go, tickUpdateState.
 */
import type { Store } from '../model/store';
import { type DrQuestion, sitesOf, type Voters, votersOf } from './sites';
import { type DrState, type DrStatus, switched } from './status';

export interface DrInput extends DrQuestion {
  readonly nowMs: number;
  readonly stores: readonly Store[];
  /** The state that each store reports in its heartbeats, by store id. */
  readonly confirmed: ReadonlyMap<number, { readonly state: DrState; readonly stateId: number }>;
  /** True if every Region has reported, in this state, that its log is committed in both sites. Used by `sync_recover`. */
  readonly areRegionsInSync: boolean;
}

interface Look extends Voters {
  readonly status: DrStatus;
  readonly input: DrInput;
  /** The ids of the primary site's stores that are up, ascending. */
  readonly available: readonly number[];
}

/** Returns the next status, which is the same object if nothing changes. */
export function stepDrAutoSync(status: DrStatus, input: DrInput): DrStatus {
  const sites = sitesOf(input.stores, input.config, input.nowMs);
  const available = sites.primary.up.map(({ id }) => id);
  return steps[status.state]({ ...votersOf(sites, input), status, input, available });
}

const steps: Readonly<Record<DrState, (look: Look) => DrStatus>> = {
  // Without a majority, asynchronous replication would not help.
  sync: ({ status, canSync, hasMajority, available }) =>
    canSync || !hasMajority ? status : switched(status, 'async_wait', { availableStores: available }),
  // Writes wait until every store that keeps serving has confirmed the state.
  async_wait: (look) => {
    const { status, canSync, available } = look;
    if (canSync) return switched(status, 'sync');
    if (!isSame(status.availableStores, available))
      return switched(status, 'async_wait', { availableStores: available });
    return haveConfirmed(look) ? toAsync(look) : status;
  },
  async: (look) => {
    const { status, canSync, available, input } = look;
    const asyncMs = status.asyncStartMs === null ? 0 : input.nowMs - status.asyncStartMs;
    if (canSync && asyncMs > input.config.waitRecoverTimeoutMs) return switched(status, 'sync_recover');
    return !isSame(status.availableStores, available) && haveConfirmed(look) ? toAsync(look) : status;
  },
  sync_recover: (look) => {
    const { status, canSync, hasMajority, input } = look;
    if (!canSync && hasMajority) return toAsync(look);
    return input.areRegionsInSync ? switched(status, 'sync') : status;
  },
};

function toAsync({ status, available, input }: Look): DrStatus {
  return switched(status, 'async', { availableStores: available, asyncStartMs: input.nowMs });
}

/** Returns true if every store that is up in the primary site has confirmed PD's state, or if none is up. */
function haveConfirmed({ status, available, input }: Look): boolean {
  return available.every((id) => {
    const found = input.confirmed.get(id);
    return found?.state === status.state && found.stateId === status.stateId;
  });
}

function isSame(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((id, at) => id === b[at]);
}
