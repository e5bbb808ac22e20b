/**
 * Derives facts about stores: the state as `pd-ctl store` prints it, the disk usage, the mean Region size, and
 * whether the rules let a store lead.
 */

import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import {
  captureSlowStore,
  initialEvictSlowStoreState,
} from '../../engines/placement/schedulers/evict-slow-store';
import { downTimeMs, isDisconnected, isSlow, isUp, legacyState } from '../../engines/placement/store/state';
import type { Description } from '../../model/description/describe';
import { storeDisks } from '../../model/disks/account/store-disks';
import type { StoreState } from '../../model/results/simulation/store-result';
import { fileSystemShareOf } from '../../model/sizing/reserve';

/** Returns a store's state. A store that PD records as Up is Disconnected or Down if its last heartbeat is too old. */
export function storeStateOf({ nowMs, config }: ClusterView, store: Store): StoreState {
  if (!isUp(store)) return legacyState(store.nodeState);
  if (downTimeMs(store, nowMs) > config.schedule.maxStoreDownMs) return 'Down';
  return isDisconnected(store, nowMs) ? 'Disconnected' : 'Up';
}

/** Returns true if PD leaves the leaders on a slow store, because it is not the only slow one. */
export function isSlowWithOthers(view: ClusterView, store: Store): boolean {
  return (
    isSlow(store) &&
    !store.evictedAsSlow &&
    captureSlowStore(initialEvictSlowStoreState, view).reason === 'too-many'
  );
}

/** Returns the used fraction of the disk, or null if the size of the disk is unknown. */
export function usedShare({
  capacityBytes,
  availableBytes,
}: Pick<Store, 'capacityBytes' | 'availableBytes'>): number | null {
  return capacityBytes === 0 ? null : 1 - availableBytes / capacityBytes;
}

/**
 * Returns true if, in some key range, a rule lets the store lead. Where a range has a leader rule, its voter rules do
 * not count (tikv/pd, `ruleLeaderFitFilter`).
 */
export function mayLead(rules: RuleSet | undefined, store: Pick<Store, 'labels'>): boolean {
  if (rules === undefined) return true;
  // Each entry of `list` is a key range, and `applied` has its rules after overrides.
  return rules.list.some(({ applied }) =>
    rulesThatMayLead(applied).some(({ labelConstraints }) => matchesConstraints(store, labelConstraints)),
  );
}

/**
 * Returns the key ranges in which the rules keep some of the stores from leading. `leaders` are those of the stores that
 * may lead there. If `isFixed`, a Region can have only one replica on them, so that PD cannot move its leader at all.
 */
export function leaderBindings<S extends Pick<Store, 'labels'>>(
  ranges: readonly (readonly PdRule[])[],
  stores: readonly S[],
): { readonly leaders: ReadonlySet<S>; readonly isFixed: boolean }[] {
  const storesOf = (rules: readonly PdRule[]) =>
    stores.filter((store) => rules.some((rule) => matchesConstraints(store, rule.labelConstraints)));
  return ranges.flatMap((applied) => {
    const leading = rulesThatMayLead(applied);
    const leaders = new Set(storesOf(leading));
    if (leaders.size === stores.length) return [];
    return { leaders, isFixed: sum(leading.map(({ count }) => count)) === 1 };
  });
}

function rulesThatMayLead(applied: readonly PdRule[]): readonly PdRule[] {
  const leaders = applied.filter(({ role }) => role === 'leader');
  return leaders.length > 0 ? leaders : applied.filter(({ role }) => role === 'voter');
}

/** Returns the mean size of a Region on these stores in MiB, or 0 if they have no Regions. */
export function meanRegionMib(stores: readonly Pick<Store, 'regionCount' | 'regionSizeMib'>[]): number {
  const regionCount = sum(stores.map(({ regionCount }) => regionCount));
  return regionCount === 0 ? 0 : sum(stores.map(({ regionSizeMib }) => regionSizeMib)) / regionCount;
}

/** Returns the bytes of a store's disk that PD misses only because the file system is assumed to reserve them. */
export function reservedBytesOf(described: Description, store: Store): number {
  const node = described.storeById.get(store.id)?.node;
  const share = node?.role === 'tikv' ? fileSystemShareOf(described.demand.subject) : 0;
  if (node === undefined || share === 0) return 0;
  // A stated fill may reach into the assumed reserve.
  const takenBytes = store.usedBytes + (storeDisks(described).get(node.id)?.otherBytes ?? 0);
  return Math.min(
    share * store.capacityBytes,
    Math.max(0, store.capacityBytes - store.availableBytes - takenBytes),
  );
}
