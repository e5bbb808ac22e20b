/** Converts the reasons why PD cannot repair Regions into obstacles that the user can act on. */

import type { Unrendered } from '../../../base/messages/rendered';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { Description } from '../../../model/description/describe';
import { defaultLowSpace, diskLimitsOf, takesNoReplicas } from '../../../model/disks/account/limits';
import type { Obstacle } from '../../../model/results/why-result';
import { ruleName } from '../messages/constraints';
import type { BlockedNeed } from '../region-need';
import { isSlowWithOthers } from '../store-state';
import type { TroubleObstacle } from './trouble';

/**
 * Returns the obstacles for a Region that PD cannot repair. Empty if the reason is temporary or the Region lacks a
 * quorum.
 */
export function obstaclesOfBlockedRegion(
  described: Description,
  blocked: BlockedNeed,
): readonly TroubleObstacle[] {
  const { reason, rule, stores } = blocked;
  switch (reason) {
    case 'halted':
      return [{ reason, stores: [] }];
    case 'replica-limit-zero':
      return [{ reason: 'limit-zero', stores: [], setting: 'replica-schedule-limit' }];
    case 'low-space':
      return lowSpaceObstacles(
        described,
        stores.flatMap(({ storeId }) => described.storeById.get(storeId)?.node.id ?? []),
      );
    case 'isolation':
      return [isolationObstacle(described, rule)];
    case 'label-constraint':
    // For the following reasons, every store that suits the rule already has a replica of the Region or is gone, so
    // another store is needed.
    case 'fitting-have-one':
    case 'every-store-has-one':
    case 'down':
    case 'disconnected':
    case 'removing':
      return [storeShortageObstacle(described, rule)];
    default:
      return [];
  }
}

function isolationObstacle({ view }: Description, rule: PdRule | undefined): TroubleObstacle {
  const level = rule?.isolationLevel ?? view.config.replication.isolationLevel;
  return { reason: 'isolation-level', stores: [], level };
}

/**
 * Returns the obstacle for a rule that finds too few stores. Labels are blamed only if the rule constrains a label
 * other than `engine`, because `engine` just chooses between TiKV and TiFlash.
 */
function storeShortageObstacle(described: Description, rule: PdRule | undefined): TroubleObstacle {
  const constraints = rule?.labelConstraints ?? [];
  const isOfTiflash = constraints.some(({ key, op, values }) => {
    return key === 'engine' && op === 'in' && values.includes('tiflash');
  });
  const tiflash = isOfTiflash ? { tiflash: { nodes: upTiflashCount(described) } } : {};
  const asksForLabels = constraints.some(({ key }) => key !== 'engine');
  return rule !== undefined && asksForLabels
    ? { reason: 'label-constraint', stores: [], rule: ruleName(rule), ...tiflash }
    : { reason: 'too-few-stores', stores: [], ...tiflash };
}

/** Returns the obstacles for full disks. TiKV and TiFlash get separate obstacles, since each needs its own kind of node. */
export function lowSpaceObstacles(
  described: Description,
  stores: readonly string[],
): readonly TroubleObstacle[] {
  const tiflashIds = new Set(
    described.stores.flatMap(({ node }) => (node.role === 'tiflash' ? [node.id] : [])),
  );
  const fullOnlyByRatio = new Set(stores.filter((store) => hasRoomAtDefaultRatio(described, store)));
  const full = stores.filter((store) => !fullOnlyByRatio.has(store));
  const candidates = [
    { reason: 'low-space-ratio', stores: [...fullOnlyByRatio] } as const,
    { reason: 'low-space', stores: full.filter((store) => !tiflashIds.has(store)) } as const,
    {
      reason: 'low-space',
      stores: full.filter((store) => tiflashIds.has(store)),
      tiflash: { nodes: upTiflashCount(described) },
    } as const,
  ];
  return candidates.filter((obstacle) => obstacle.stores.length > 0);
}

/** Returns true if a disk counts as full only because `low-space-ratio` is below PD's default. */
function hasRoomAtDefaultRatio(described: Description, address: string): boolean {
  const store = described.stores.find(({ node }) => node.id === address)?.store;
  return (
    store !== undefined &&
    diskLimitsOf(described).ratio < defaultLowSpace &&
    !takesNoReplicas(described, store, defaultLowSpace)
  );
}

/** Returns the number of TiFlash stores that are up and not being removed. */
function upTiflashCount({ stores }: Description): number {
  return stores.filter(({ node, state }) => node.role === 'tiflash' && state === 'Up').length;
}

/**
 * Converts an `Obstacle`, which the `why` command reports, into the `TroubleObstacle`s from which advice is built.
 * Returns none if the obstacle has no remedy.
 */
export function obstaclesOfWhyObstacle(
  described: Description,
  { code, rule, store, scheduler }: Unrendered<Obstacle>,
): readonly TroubleObstacle[] {
  const placementRule = described.rules?.rules.find((candidate) => ruleName(candidate) === rule);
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
    const pdStore = described.stores.find(({ node }) => node.id === store?.address)?.store;
    if (pdStore === undefined) return [];
    // The remedy passes these arguments to `pd-ctl store weight`. A weight of 0 becomes 1.
    const weights = `${pdStore.id} ${pdStore.leaderWeight || 1} ${pdStore.regionWeight || 1}`;
    return [{ reason: 'weight-zero', stores, setting: weights }];
  }
  // The similar code `disk-full-for-all` is left out on purpose. Such a disk refuses even a DROP, so only more space
  // helps.
  // An obstacle of space that names no store is about all TiKV.
  const fullStores = store
    ? stores
    : described.stores.flatMap(({ node }) => (node.role === 'tikv' ? node.id : []));
  if (code === 'disk-full') return [{ reason: code, stores: fullStores }];
  if (code === 'store-slow') {
    const slow = store && described.view.store(store.id);
    return [
      { reason: slow && isSlowWithOthers(described.view, slow) ? 'slow-leaders' : 'slow-store', stores },
    ];
  }
  if (code === 'low-space') return lowSpaceObstacles(described, fullStores);
  if (code === 'isolation-too-few') return [isolationObstacle(described, placementRule)];
  return code === 'rule-no-store' || code === 'rule-too-few-stores'
    ? [storeShortageObstacle(described, placementRule)]
    : [];
}
