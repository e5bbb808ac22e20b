/**
 * Models where PD puts the copies while every disk still has room. The counts of `size` use the more generous
 * `Share.room`.
 */

import { rememberedPair } from '../../base/collections/remembered';
import { balancedBytes } from './balance';
import type { CopyRule } from './copy-rules';
import type { Group } from './fleet';
import { storesIn, totalOf } from './shares';
import { type Stores, spreadCopies } from './spread';

/** The same store on each machine of a group. `held` is what one of them holds, with 1 for one copy of all data. */
export interface Placed extends Stores {
  readonly held: number;
}

/** The inputs of PD's score, other than the disks. */
export interface Filling {
  /** The size of one copy of all data on TiKV. */
  readonly copyBytes: number;
  readonly lowSpaceRatio: number;
}

/** Caches the division in proportion to the disks, which is the same for any amount of data. */
const byDisk = rememberedPair((groups: readonly Group[], rules: readonly CopyRule[]) =>
  placed(storesIn(groups), rules, false),
);

/**
 * Returns the copies of each store. PD keeps the copies of a Region as far apart as it can, so a lost store's copies
 * stay in its zone. If no other machine is left, PD puts two copies on one. Source: tikv/pd
 * pkg/schedule/checker/replica_strategy.go, SelectStoreToAdd.
 */
export function placedCopies(
  groups: readonly Group[],
  rules: readonly CopyRule[],
  filling: Filling,
): readonly Placed[] {
  const even = byDisk(groups, rules);
  const tikv = even.filter(({ process: one }) => one.component === 'tikv');
  if (new Set(tikv.map(({ process: one }) => one.diskWeight)).size <= 1) return even;
  const bytes = balancedBytes(
    tikv.map((one) => ({ ...one, bytes: one.held * filling.copyBytes })),
    filling.lowSpaceRatio,
  );
  const weights = new Map(tikv.map((one, at) => [one, Math.max(1, bytes[at] ?? 0)]));
  const weighted = even.map((store) => {
    const { group, process: one } = store;
    return { group, process: { ...one, diskWeight: weights.get(store) ?? one.diskWeight } };
  });
  const balanced = placed(weighted, rules, false);
  return even.map((one, at) => ({ ...one, held: balanced[at]?.held ?? 0 }));
}

/** Returns the copies of each store once disks run short, and PD keeps copies apart only as far as `isolation-level` demands. */
export function crowdedCopies(groups: readonly Group[], rules: readonly CopyRule[]): readonly Placed[] {
  return placed(storesIn(groups), rules, true);
}

function placed(stores: readonly Stores[], rules: readonly CopyRule[], isCrowded: boolean): Placed[] {
  const holdings = spreadCopies(stores, rules, { byDisk: true, isCrowded });
  return stores.map(({ group, process: one }, at) => ({ group, process: one, held: totalOf(holdings[at]) }));
}
