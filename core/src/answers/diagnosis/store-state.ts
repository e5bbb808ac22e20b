/** The state of a store as `pd-ctl store` prints it, and whether the rules let it lead. */

import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import { downTimeMs, isDisconnected, isUp, legacyState } from '../../engines/placement/store/state';
import type { StoreState } from '../../model/results/simulation/store-result';

/** A store that is up by its record shows its heartbeats. */
export function stateOf({ nowMs, config }: ClusterView, store: Store): StoreState {
  if (!isUp(store)) return legacyState(store.nodeState);
  if (downTimeMs(store, nowMs) > config.schedule.maxStoreDownMs) return 'Down';
  return isDisconnected(store, nowMs) ? 'Disconnected' : 'Up';
}

/** Null where the size of the disk is not known. */
export function usedShare({ capacityBytes, availableBytes }: Store): number | null {
  return capacityBytes === 0 ? null : 1 - availableBytes / capacityBytes;
}

/** Whether any rule lets a store lead. */

/** A rule for the leader keeps those for voters from having it (`ruleLeaderFitFilter` of tikv/pd, filters.go). */
export function mayLead(rules: RuleSet | undefined, store: Store): boolean {
  if (rules === undefined) return true;
  return rules.list.some(({ applied }) =>
    leading(applied).some(({ labelConstraints }) => matchesConstraints(store, labelConstraints)),
  );
}

function leading(applied: readonly Rule[]): readonly Rule[] {
  const leaders = applied.filter(({ role }) => role === 'leader');
  return leaders.length > 0 ? leaders : applied.filter(({ role }) => role === 'voter');
}

/** Returns the mean size of a Region on these stores in MiB, or 0 where they have none. */
export function meanRegionMib(stores: readonly Store[]): number {
  const regions = sum(stores.map(({ regionCount }) => regionCount));
  return regions === 0 ? 0 : sum(stores.map(({ regionSizeMib }) => regionSizeMib)) / regions;
}
