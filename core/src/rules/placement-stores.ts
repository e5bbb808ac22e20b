/** The stores of a cluster as PD's placement rules see them. */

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
 * TiKV, and TiFlash with the label that it gives itself; compute nodes hold no Regions. Where dumps are at hand, labels are
 * those that PD has, and stores that left it or are on their way out are no places.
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

/** Stores that an exclusive label alone keeps from a rule, with that label. */
export function keptByExclusiveLabel(
  rule: Rule,
  stores: readonly RuleStore[],
): readonly { readonly kept: string; readonly label: string }[] {
  return stores.flatMap(({ instance, store }) => {
    const mismatch = mismatchOf(store, rule.labelConstraints);
    // TiFlash is kept out of rules for TiKV on purpose.
    if (mismatch?.kind !== 'exclusive' || mismatch.key === 'engine') return [];
    return [{ kept: instance.id, label: `${mismatch.key}=${mismatch.value}` }];
  });
}

/** By the stores that were asked for, then by the constraints: tables by the thousand share a policy's. */
const matches = remembered((_: readonly RuleStore[]) => new Map<string, readonly RuleStore[]>());

/** The stores that a rule may use, in the order of the file. */
export function storesFor(rule: Rule, stores: readonly RuleStore[]): readonly RuleStore[] {
  return cached(matches(stores), JSON.stringify(rule.labelConstraints), () =>
    stores.filter(({ store }) => matchesConstraints(store, rule.labelConstraints)),
  );
}
