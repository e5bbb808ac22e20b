/**
 * Implements PD's state machine for DR auto-sync, which replicates from a primary data center to a second one for
 * disaster recovery (DR). The usual cycle is `sync` → `async_wait` → `async` → `sync_recover` → `sync`. This file does
 * not model how stores and Regions react to a state. Source: tikv/pd pkg/replication/replication_mode.go,
 * tickUpdateState.
 */
import type { Store } from '../model/store';
import { type DrSettings, sitesOf, type VoterAvailability, voterAvailabilityOf } from './sites';
import { type DrState, type DrStatus, switchedDrStatus } from './status';

export interface DrInput extends DrSettings {
  readonly nowMs: number;
  readonly stores: readonly Store[];
  /** The state that each store reports in its heartbeats, by store id. */
  readonly confirmed: ReadonlyMap<number, { readonly state: DrState; readonly stateId: number }>;
  /**
   * True if every Region has reported, since the last switch, that its log is committed in both data centers. Only
   * the state `sync_recover` reads it.
   */
  readonly areRegionsInSync: boolean;
}

/** What PD sees in one check. */
interface Observation extends VoterAvailability {
  readonly status: DrStatus;
  readonly input: DrInput;
  /** The ids of the primary data center's stores that are up, ascending. */
  readonly available: readonly number[];
}

/** Returns the next status, which is the same object if nothing changes. */
export function stepDrAutoSync(status: DrStatus, input: DrInput): DrStatus {
  const sites = sitesOf(input.stores, input.config, input.nowMs);
  const available = sites.primary.up.map(({ id }) => id);
  return transitions[status.state]({ ...voterAvailabilityOf(sites, input), status, input, available });
}

const transitions: Readonly<Record<DrState, (observation: Observation) => DrStatus>> = {
  // `canSync` means that every Region has a live voter in both data centers. PD leaves `sync` when that ends, but only
  // if a majority of voters is up. Without a majority, asynchronous replication would not help.
  sync: ({ status, canSync, hasMajority, available }) =>
    canSync || !hasMajority ? status : switchedDrStatus(status, 'async_wait', { availableStores: available }),
  // Writes wait until every store that keeps serving has confirmed the state.
  async_wait: (observation) => {
    const { status, canSync, available } = observation;
    if (canSync) return switchedDrStatus(status, 'sync');
    if (!haveSameIds(status.availableStores, available))
      return switchedDrStatus(status, 'async_wait', { availableStores: available });
    return haveConfirmed(observation) ? toAsync(observation) : status;
  },
  async: (observation) => {
    const { status, canSync, available, input } = observation;
    const asyncMs = status.asyncStartMs === null ? 0 : input.nowMs - status.asyncStartMs;
    if (canSync && asyncMs > input.config.waitRecoverTimeoutMs)
      return switchedDrStatus(status, 'sync_recover');
    return !haveSameIds(status.availableStores, available) && haveConfirmed(observation)
      ? toAsync(observation)
      : status;
  },
  sync_recover: (observation) => {
    const { status, canSync, hasMajority, input } = observation;
    if (!canSync && hasMajority) return toAsync(observation);
    return input.areRegionsInSync ? switchedDrStatus(status, 'sync') : status;
  },
};

function toAsync({ status, available, input }: Observation): DrStatus {
  return switchedDrStatus(status, 'async', { availableStores: available, asyncStartMs: input.nowMs });
}

/** Returns true if every store that is up in the primary data center has confirmed PD's state, or if none is up. */
function haveConfirmed({ status, available, input }: Observation): boolean {
  return available.every((id) => {
    const reported = input.confirmed.get(id);
    return reported?.state === status.state && reported.stateId === status.stateId;
  });
}

function haveSameIds(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((id, index) => id === b[index]);
}
