/** Converts the reasons why PD cannot repair Regions into obstacles that the user can act on. */

import type { Unrendered } from '../../../base/messages/rendered';
import { defaultConfig } from '../../../engines/placement/model/config';
import type { Rule } from '../../../engines/placement/model/rule';
import { isLowSpace } from '../../../engines/placement/store/state';
import type { Description } from '../../../model/description/describe';
import type { Obstacle } from '../../../model/results/why-result';
import { ruleName } from '../messages/constraints';
import type { Blocked } from '../want';
import type { TroubleObstacle } from './trouble';

/** Returns the obstacles for a blocked Region. Empty if the block is temporary or the Region lacks a quorum. */
export function obstacleOf(cluster: Description, want: Blocked): readonly TroubleObstacle[] {
  const { reason, rule, stores } = want;
  switch (reason) {
    case 'halted':
      return [{ reason, stores: [] }];
    case 'replica-limit-zero':
      return [{ reason: 'limit-zero', stores: [], setting: 'replica-schedule-limit' }];
    case 'low-space':
      return lowSpace(
        cluster,
        stores.flatMap(({ storeId }) => cluster.storeById.get(storeId)?.node.id ?? []),
      );
    case 'isolation':
      return [isolationObstacle(cluster, rule)];
    case 'label-constraint':
    case 'fitting-have-one':
    // Every other store already has a peer, or is gone.
    case 'every-store-has-one':
    case 'down':
    case 'disconnected':
    case 'removing':
      return [fewStores(cluster, rule)];
    default:
      return [];
  }
}

function isolationObstacle({ view }: Description, rule: Rule | undefined): TroubleObstacle {
  const level = rule?.isolationLevel ?? view.config.replication.isolationLevel;
  return { reason: 'isolation-level', stores: [], level };
}

/** Returns the obstacle for a lack of stores. A rule that constrains only `engine` accepts any TiKV or any TiFlash. */
function fewStores(cluster: Description, rule: Rule | undefined): TroubleObstacle {
  const constraints = rule?.labelConstraints ?? [];
  const isOfTiflash = constraints.some(({ key, op, values }) => {
    return key === 'engine' && op === 'in' && values.includes('tiflash');
  });
  const tiflash = isOfTiflash ? { tiflash: { nodes: tiflashNodes(cluster) } } : {};
  const asks = constraints.some(({ key }) => key !== 'engine');
  return rule !== undefined && asks
    ? { reason: 'label-constraint', stores: [], rule: ruleName(rule), ...tiflash }
    : { reason: 'too-few-stores', stores: [], ...tiflash };
}

/** Returns the obstacles for full disks. TiKV and TiFlash get separate obstacles, since each needs its own kind of node. */
export function lowSpace(cluster: Description, stores: readonly string[]): readonly TroubleObstacle[] {
  const ofTiflash = new Set(cluster.stores.flatMap(({ node }) => (node.role === 'tiflash' ? [node.id] : [])));
  const roomy = new Set(stores.filter((store) => hasUsualRoom(cluster, store)));
  const full = stores.filter((store) => !roomy.has(store));
  const kinds = [
    { reason: 'low-space-ratio', stores: [...roomy] } as const,
    { reason: 'low-space', stores: full.filter((store) => !ofTiflash.has(store)) } as const,
    {
      reason: 'low-space',
      stores: full.filter((store) => ofTiflash.has(store)),
      tiflash: { nodes: tiflashNodes(cluster) },
    } as const,
  ];
  return kinds.filter((kind) => kind.stores.length > 0);
}

/** Returns true if a disk counts as full only because `low-space-ratio` is below PD's default. */
function hasUsualRoom({ stores, view }: Description, address: string): boolean {
  const usual = defaultConfig.schedule.lowSpaceRatio;
  const store = stores.find(({ node }) => node.id === address)?.store;
  return store !== undefined && view.config.schedule.lowSpaceRatio < usual && !isLowSpace(store, usual);
}

/** Returns the number of TiFlash stores that are up and not being removed. */
function tiflashNodes({ stores }: Description): number {
  return stores.filter(({ node, state }) => node.role === 'tiflash' && state === 'Up').length;
}

/** Converts an obstacle that `why` found in the settings, the rules or the stores. */
export function namedObstacle(
  cluster: Description,
  { code, rule, store, scheduler }: Unrendered<Obstacle>,
): readonly TroubleObstacle[] {
  const named = cluster.rules?.rules.find((one) => ruleName(one) === rule);
  if (code === 'halted' || code === 'rules-off' || code === 'merge-within-tables')
    return [{ reason: code, stores: [] }];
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
  // `disk-full-for-all` has no remedy here: if even a DROP is refused, only more space helps.
  if (code === 'disk-full') return [{ reason: code, stores }];
  if (code === 'store-slow') return [{ reason: 'slow-store', stores }];
  if (code === 'low-space') return lowSpace(cluster, stores);
  if (code === 'isolation-too-few') return [isolationObstacle(cluster, named)];
  return code === 'rule-no-store' || code === 'rule-too-few-stores' ? [fewStores(cluster, named)] : [];
}
