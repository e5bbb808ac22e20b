/** Converts the stores of a cluster to the form that PD's placement rules are matched against. */

import { cached } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import { matchesConstraints } from '../engines/placement/label-constraint';
import { mismatchOf } from '../engines/placement/label-mismatch';
import type { PdRule } from '../engines/placement/model/rule';
import { blankStore, type Store } from '../engines/placement/model/store';
import { asRunning } from '../input/cluster/as-running';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { holdsRegions, storeLabels } from '../model/description/stores';

/** An instance with its `Store` for PD's code. Only the store's id and labels are filled in. */
export interface RuleStore {
  readonly instance: Instance;
  readonly store: Store;
}

/**
 * Returns the TiKV and TiFlash stores, including the `engine` label that TiFlash gives itself. Omits Compute Nodes,
 * which hold no Regions. If there are dumps, takes the labels from them, and omits stores that are removed or Offline.
 */
export function ruleStoresOf(cluster: Cluster): readonly RuleStore[] {
  const dumpedStoreOf = (instance: Instance) => cluster.running?.storeOf.get(instance);
  return asRunning(cluster)
    .instances.filter((instance) => holdsRegions(instance) && dumpedStoreOf(instance)?.state !== 'Offline')
    .map((instance, index) => ({
      instance,
      store: { ...blankStore, id: index + 1, labels: storeLabels(instance, dumpedStoreOf(instance)) },
    }));
}

/**
 * Returns the stores that a rule cannot use because they have an exclusive label. A store with such a label matches
 * only the rules that name the label. The results are message arguments: `kept` is the id of the excluded store.
 */
export function excludedByExclusiveLabel(
  rule: PdRule,
  stores: readonly RuleStore[],
): readonly { readonly kept: string; readonly label: string }[] {
  return stores.flatMap(({ instance, store }) => {
    const mismatch = mismatchOf(store, rule.labelConstraints);
    // TiFlash is excluded from TiKV's rules on purpose.
    if (mismatch?.kind !== 'exclusive' || mismatch.key === 'engine') return [];
    return [{ kept: instance.id, label: `${mismatch.key}=${mismatch.value}` }];
  });
}

/** The matching stores, cached by store list and constraints, because thousands of tables may share one policy. */
const matchCacheOf = remembered((_: readonly RuleStore[]) => new Map<string, readonly RuleStore[]>());

/** Returns the stores that a rule may use, in file order. */
export function storesFor(rule: PdRule, stores: readonly RuleStore[]): readonly RuleStore[] {
  return cached(matchCacheOf(stores), JSON.stringify(rule.labelConstraints), () =>
    stores.filter(({ store }) => matchesConstraints(store, rule.labelConstraints)),
  );
}
