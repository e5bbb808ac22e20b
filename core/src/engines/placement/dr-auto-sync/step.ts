/**
 * The state of DR auto-sync at PD's next look. What the stores and Regions make of it is not PD's.
 * Source: tikv/pd pkg/replication/replication_mode.go, tickUpdateState.
 */
import type { Store } from '../model/store';
import { type DrQuestion, sitesOf, type Voters, votersOf } from './sites';
import { type DrState, type DrStatus, switched } from './status';

export interface DrInput extends DrQuestion {
  readonly nowMs: number;
  readonly stores: readonly Store[];
  /** By store: the state that its heartbeats say it works in. */
  readonly confirmed: ReadonlyMap<number, { readonly state: DrState; readonly stateId: number }>;
  /** Every Region has reported, under the present state, that its log is committed in both sites. Only `sync_recover` asks. */
  readonly areRegionsInSync: boolean;
}

interface Look extends Voters {
  readonly status: DrStatus;
  readonly input: DrInput;
  /** Stores of the primary that are up, ascending. */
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
  // Writes wait until every store that is to go on has confirmed the state.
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

/** Every store that is up in the primary works in the state that PD is in. Where none is up, nobody is waited for. */
function haveConfirmed({ status, available, input }: Look): boolean {
  return available.every((id) => {
    const found = input.confirmed.get(id);
    return found?.state === status.state && found.stateId === status.stateId;
  });
}

function isSame(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((id, at) => id === b[at]);
}
