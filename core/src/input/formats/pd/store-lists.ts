/** Decides what a list of stores covers and when it was taken, and merges two lists. */

import { sum } from '../../../base/collections/sum';
import { type Message, message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import type { RunningStore } from '../../cluster/running';
import { isWorse } from '../../cluster/shown';

export interface StoreList {
  readonly stores: readonly RunningStore[];
  /** True if the list says nothing about the stores that it leaves out. */
  readonly isFiltered: boolean;
  /** Says which entries count, if the list was merged from several that differ. */
  readonly mergeNote?: Message | undefined;
}

const messages = {
  later: tr('Some stores are listed twice. The later list counts: its heartbeats are {time} newer.'),
  worse: tr(
    'Some stores are listed twice, and no heartbeat tells which list is later. The worse state counts.',
  ),
};

/** The key that marks the JSON of a list as filtered. Only the command above a paste shows that, and it is not saved. */
export const filteredKey = 'filtered';

/**
 * Returns true if the stores themselves show that others exist. None of them is up, and some of their Regions are led
 * elsewhere. If all stores of a cluster stop, PD still counts their last leaders.
 */
export function showsOtherStores(stores: readonly RunningStore[]): boolean {
  const tikv = stores.filter(({ isTiFlash }) => !isTiFlash);
  if (tikv.length > 0 && stores.some(({ state = 'Up' }) => state === 'Up')) return false;
  if (tikv.every(({ state }) => state === 'Offline' || state === 'Tombstone')) return true;
  if (tikv.some(({ leaders }) => leaders === undefined)) return tikv.length < 3;
  return sum(tikv.map(({ leaders = 0 }) => leaders)) < Math.max(1, ...tikv.map(({ regions = 0 }) => regions));
}

/** Returns the time by which the latest heartbeat of `one` follows that of `other`, in ms. It is 0 if that is unknown. */
function leadMs(one: readonly RunningStore[], other: readonly RunningStore[]): number {
  const latest = (stores: readonly RunningStore[]) =>
    Math.max(...stores.flatMap(({ status }) => status.heartbeatMs ?? []));
  // SQL prints no time zone, so its times can be compared only with those of another table.
  const isLocal = (stores: readonly RunningStore[]) => stores.some(({ status }) => status.isLocalTime);
  if (isLocal(one) !== isLocal(other)) return 0;
  const lead = latest(one) - latest(other);
  return Number.isFinite(lead) ? lead : 0;
}

/** Merges two lists store by store. The later entry wins, or else the worse state, or else that of `preferred`. */
export function mergeStoreLists(preferred: StoreList, other: StoreList): StoreList {
  // A filtered list may have only dead stores, whose heartbeats do not tell when it was taken.
  const listLead = preferred.isFiltered || other.isFiltered ? 0 : leadMs(other.stores, preferred.stores);
  const byId = new Map(preferred.stores.map((store) => [store.id, store]));
  let mergeNote = preferred.mergeNote;
  for (const store of other.stores) {
    const known = byId.get(store.id);
    const lead = known ? listLead || leadMs([store], [known]) : 0;
    if (!known || lead > 0 || (lead === 0 && isWorse(store.state, known?.state))) byId.set(store.id, store);
    if (lead !== 0) mergeNote ??= message(messages.later, { time: printDuration(Math.abs(lead)) });
    else if (known && known.state !== store.state) mergeNote = message(messages.worse);
  }
  if (listLead !== 0)
    for (const { id } of listLead > 0 ? removedStores(preferred, other) : removedStores(other, preferred))
      byId.delete(id);
  return { stores: [...byId.values()], isFiltered: preferred.isFiltered && other.isFiltered, mergeNote };
}

/** Returns the stores that left between two lists, since PD hides Tombstones. If a healthy one is missing, the later list may be cut. */
function removedStores(earlier: StoreList, later: StoreList): readonly RunningStore[] {
  const ids = new Set(later.stores.map(({ id }) => id));
  const missing = earlier.stores.filter(({ id, state }) => !ids.has(id) && state !== 'Tombstone');
  return missing.some(({ state = 'Up' }) => state === 'Up') ? [] : missing;
}
