/** Converts the stores of a cluster to the form that PD's placement rules are matched against. */

import { cached } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import { matchesConstraints } from '../engines/placement/label-constraint';
import { mismatchOf } from '../engines/placement/label-mismatch';
import type { Rule } from '../engines/placement/model/rule';
import { blankStore, type Store } from '../engines/placement/model/store';
import { asRunning } from '../input/cluster/as-running';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { holdsRegions, storeLabels } from '../model/description/stores';

export interface RuleStore {
  readonly instance: Instance;
  readonly store: Store;
}

/**
 * Returns the TiKV and TiFlash stores, with TiFlash's own `engine` label. Compute Nodes hold no Regions and are left
 * out. With dumps, the labels are PD's, and stores that have left or are leaving are left out.
 */
export function ruleStoresOf(cluster: Cluster): readonly RuleStore[] {
  const runningOf = (instance: Instance) => cluster.running?.storeOf.get(instance);
  return asRunning(cluster)
    .instances.filter((instance) => holdsRegions(instance) && runningOf(instance)?.state !== 'Offline')
    .map((instance, index) => ({
      instance,
      store: { ...blankStore, id: index + 1, labels: storeLabels(instance, runningOf(instance)) },
    }));
}

/** Returns the stores that a rule cannot use because of an exclusive label, each with that label. */
export function keptByExclusiveLabel(
  rule: Rule,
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
const matches = remembered((_: readonly RuleStore[]) => new Map<string, readonly RuleStore[]>());

/** Returns the stores that a rule may use, in file order. */
export function storesFor(rule: Rule, stores: readonly RuleStore[]): readonly RuleStore[] {
  return cached(matches(stores), JSON.stringify(rule.labelConstraints), () =>
    stores.filter(({ store }) => matchesConstraints(store, rule.labelConstraints)),
  );
}
