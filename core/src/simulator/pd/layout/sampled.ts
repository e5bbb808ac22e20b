/**
 * Where the copies are that no dump lists: a sample of Regions for each class of data, placed and balanced by PD's rules.
 * `survive` counts the sample, and `simulate` starts from it.
 */

import { assumedFill } from '../../../base/facts/assumed-fill';
import { randomStream } from '../../../base/random';
import { clusterView } from '../../../engines/placement/model/cluster-view';
import type { Config } from '../../../engines/placement/model/config';
import type { Rule } from '../../../engines/placement/model/rule';
import { blankStore, type Store } from '../../../engines/placement/model/store';
import { type Sample, sampling } from '../../../engines/placement/settle/sample';
import { tikvRulesKey } from '../../../model/description/classes';
import type { Description } from '../../../model/description/describe';
import type { DescribedStore } from '../../../model/description/stores';

/** Where no disk is known any amount of data does: PD then counts Regions alone. */
const anyDiskBytes = 1e12;

/** What samples are made with. */
export interface EmptyStores {
  /** Up and without the data that is placed; their ids are their indexes plus 1. */
  readonly stores: readonly Store[];
  /** Of all copies. */
  readonly dataBytes: number;
  /** `equal`: not all disks are known, and all count as equal; `assumed`: they are, but not how full they are. */
  readonly disks: 'known' | 'equal' | 'assumed';
  /** Copies that PD has counted on each, where dumps tell. */
  readonly peers: readonly number[] | undefined;
  /** Whether all data has the same rules on TiKV, so that `peers` describes each sample. */
  readonly isAllData: boolean;
}

/** `described`: the stores that the data may be on. */
export function emptyStores(
  { data, dumps, classes }: Description,
  described: readonly DescribedStore[],
): EmptyStores {
  const known = described.map(({ store }) => store);
  // Disks of which only some are known compare with nothing: then all count as equal.
  const knowsDisks = known.every(({ capacityBytes }) => capacityBytes > 0);
  const usedBytes = knowsDisks && !data.isAssumed ? sum(known, (store) => store.usedBytes) : 0;
  const capacityBytes = sum(known, (store) => (knowsDisks ? store.capacityBytes : anyDiskBytes));
  const isCounted = dumps.includes('store') && known.some(({ regionCount }) => regionCount > 0);
  return {
    stores: known.map((store, at) => emptied(store, at + 1, knowsDisks)),
    dataBytes: usedBytes > 0 ? usedBytes : capacityBytes * assumedFill.mid,
    disks: !knowsDisks ? 'equal' : usedBytes > 0 ? 'known' : 'assumed',
    peers: isCounted ? known.map(({ regionCount }) => regionCount) : undefined,
    isAllData: new Set(classes.map(tikvRulesKey)).size === 1,
  };
}

function sum(stores: readonly Store[], figure: (store: Store) => number): number {
  return stores.reduce((total, store) => total + figure(store), 0);
}

/**
 * Up and without data; what else is on the disk stays there. Disks that differ by a hundredth, or hold a little of
 * something else, count as alike: else no two stores of a dump were.
 */
function emptied(store: Store, id: number, knowsDisks: boolean): Store {
  const { labels, capacityBytes, availableBytes, usedBytes, regionWeight, leaderWeight } = store;
  const capacity = knowsDisks ? Number(capacityBytes.toPrecision(2)) : 0;
  const otherShare = capacityBytes === 0 ? 0 : 1 - Math.min(1, (availableBytes + usedBytes) / capacityBytes);
  const free = capacity * (1 - Math.round(otherShare * 20) / 20);
  return {
    ...blankStore,
    id,
    labels,
    regionWeight,
    leaderWeight,
    capacityBytes: capacity,
    availableBytes: free,
    averageAvailableBytes: free,
  };
}

const seed = 1;

/** Places `count` Regions under these rules, in steps of some milliseconds. */
export function samplingOf(
  config: Config,
  { stores, dataBytes, peers, isAllData }: Omit<EmptyStores, 'disks'>,
  rules: readonly Rule[],
  count: number,
): Generator<void, Sample> {
  const dice = randomStream(seed, 'steady');
  return sampling({ view: clusterView({ stores, config }), rules, dataBytes, count, dice, peers, isAllData });
}
