/** What an answer names as being in the way, by its codes, as something that can be done about it. */

import type { Description } from '../../../model/description/describe';
import { ruleName } from '../messages/constraints';
import { fewStores, isolationObstacle, lowSpace } from './obstacle';
import type { TroubleObstacle } from './trouble';

/** Of `why/obstacles.ts`, or a refusal of a store. */
export interface Named {
  readonly code: string;
  readonly rule?: string;
  readonly store?: { readonly address: string };
  readonly scheduler?: string;
}

export function namedObstacle(
  cluster: Description,
  { code, rule, store, scheduler }: Named,
): readonly TroubleObstacle[] {
  const named = cluster.rules?.rules.find((one) => ruleName(one) === rule);
  if (code === 'halted' || code === 'rules-off') return [{ reason: code, stores: [] }];
  if (code === 'merge-within-tables') return [{ reason: code, stores: [] }];
  if (code.endsWith('-limit-zero') || code === 'max-merge-region-size-zero') {
    return [{ reason: 'limit-zero', stores: [], setting: code.slice(0, -'-zero'.length) }];
  }
  const stores = store === undefined ? [] : [store.address];
  if (scheduler !== undefined && (code === 'scheduler-off' || code === 'leaders-held')) {
    return [{ reason: code, stores, setting: scheduler }];
  }
  if (code.endsWith('-weight-zero')) {
    const found = cluster.stores.find(({ node }) => node.id === store?.address)?.store;
    if (found === undefined) return [];
    const weights = `${found.id} ${found.leaderWeight || 1} ${found.regionWeight || 1}`;
    return [{ reason: 'weight-zero', stores, setting: weights }];
  }
  // Where not even a DROP goes through, more room is all that helps.
  if (code === 'disk-full') return [{ reason: code, stores }];
  if (code === 'store-slow') return [{ reason: 'slow-store', stores }];
  if (code === 'low-space') return lowSpace(cluster, stores);
  if (code === 'isolation-too-few') return [isolationObstacle(cluster, named)];
  return code === 'rule-no-store' || code === 'rule-too-few-stores' ? [fewStores(cluster, named)] : [];
}
