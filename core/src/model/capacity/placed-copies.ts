/** Models where PD puts the copies: while every disk still has room, and when the disks are nearly full. */

import { cached } from '../../base/collections/maps';
import { remembered, rememberedPair } from '../../base/collections/remembered';
import type { CopyRule } from '../mean-shares/copy-rule';
import { spreadCopies } from '../mean-shares/spread';
import { balancedBytes } from './balance';
import type { FleetGroup, StoreOfGroup, StoreWithCopies } from './fleet';
import { storesIn, totalCopiesOf } from './shares';

/** What PD's region score depends on, apart from the disks. */
export interface ScoreInputs {
  /** The size of one copy of all data on TiKV. */
  readonly copyBytes: number;
  readonly lowSpaceRatio: number;
}

/** Returns the copies divided in proportion to the disks. The result is the same for any amount of data, so it is cached. */
export const proportionalCopies = rememberedPair(
  (groups: readonly FleetGroup[], rules: readonly CopyRule[]) =>
    divideByWeight(storesIn(groups), rules, false),
);

/**
 * Returns the factor by which a TiKV store can at most exceed its proportional copies. PD gives a small disk no more
 * than the largest, so that is the ratio of their sizes.
 */
export const maxSkewOf = remembered((stores: readonly StoreOfGroup[]): number => {
  const weights = stores.flatMap(({ process: store }) =>
    store.component === 'tikv' ? store.diskWeight : [],
  );
  return weights.length === 0 ? 1 : Math.max(...weights) / Math.min(...weights);
});

/**
 * Returns the copies of each store. PD keeps the copies of a Region as far apart as it can, so a lost store's copies
 * stay in its zone. If no other machine is left, PD puts two copies on the same machine. Source: tikv/pd
 * pkg/schedule/checker/replica_strategy.go, SelectStoreToAdd.
 */
export function placedCopies(
  groups: readonly FleetGroup[],
  rules: readonly CopyRule[],
  scoreInputs: ScoreInputs,
): readonly StoreWithCopies[] {
  const proportional = proportionalCopies(groups, rules);
  if (maxSkewOf(proportional) === 1) return proportional;
  const key = `${scoreInputs.copyBytes} ${scoreInputs.lowSpaceRatio}`;
  const recent = recentBalances(proportional);
  if (recent.size > maxRecentBalances) recent.clear();
  return cached(recent, key, () => balancedCopies(proportional, rules, scoreInputs));
}

/** Keeps recent results for some stores, because several searches ask about today and about the horizon. */
const recentBalances = remembered(
  (_: readonly StoreWithCopies[]) => new Map<string, readonly StoreWithCopies[]>(),
);
const maxRecentBalances = 8;

function balancedCopies(
  proportional: readonly StoreWithCopies[],
  rules: readonly CopyRule[],
  scoreInputs: ScoreInputs,
): StoreWithCopies[] {
  // PD's score does not fill unequal disks in proportion to their size. Compute the bytes at which the scores are
  // equal, and divide the copies again with these bytes as the weights.
  const bytes = balancedBytes(proportional, rules, scoreInputs.copyBytes, scoreInputs.lowSpaceRatio);
  const weights = proportional.map(({ process: store }, index) =>
    store.component === 'tikv' ? Math.max(1, bytes[index] ?? 0) : store.diskWeight,
  );
  return divideByWeight(proportional, rules, false, weights);
}

/**
 * Returns the copies of each store when disks are nearly full. PD then separates copies only as far as
 * `isolation-level` demands.
 */
export const crowdedCopies = rememberedPair(
  (groups: readonly FleetGroup[], rules: readonly CopyRule[]): readonly StoreWithCopies[] =>
    divideByWeight(storesIn(groups), rules, true),
);

/** Divides the copies in proportion to `diskWeight`. `isCrowded` means that disks run short, as in `crowdedCopies`. */
function divideByWeight(
  stores: readonly StoreOfGroup[],
  rules: readonly CopyRule[],
  isCrowded: boolean,
  weights?: readonly number[],
): StoreWithCopies[] {
  const holdings = spreadCopies(stores, rules, { byDisk: true, isCrowded, weights });
  return stores.map(({ group, process: storeProcess }, index) => ({
    group,
    process: storeProcess,
    held: totalCopiesOf(holdings[index]),
  }));
}
