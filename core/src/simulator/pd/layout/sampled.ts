/**
 * Samples the placement of copies if no dump lists them: Regions of each class of data, placed and balanced by PD's
 * rules. `survive` counts in the sample, and `simulate` starts from it.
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

/** The disk size that is assumed if disks are unknown. Any value works, because PD then counts only Regions. */
const anyDiskBytes = 1e12;

/** The inputs of a sample. */
export interface EmptyStores {
  /** The stores, up and without the data to place. Each id is the store's index plus 1. */
  readonly stores: readonly Store[];
  /** The total size of all copies. */
  readonly dataBytes: number;
  /** `equal`: some disks are unknown, so all count as equal. `assumed`: the disks are known, but their fill is not. */
  readonly disks: 'known' | 'equal' | 'assumed';
  /** The number of peers that PD counted on each store. Undefined without a dump. */
  readonly peers: readonly number[] | undefined;
  /** True if all data has the same rules on TiKV, so that `peers` describes each sample. */
  readonly isAllData: boolean;
}

/** Returns the inputs of a sample on the stores in `described`. */
export function emptyStores(
  { data, dumps, classes }: Description,
  described: readonly DescribedStore[],
): EmptyStores {
  const known = described.map(({ store }) => store);
  // Known disks cannot be compared with unknown ones, so then all count as equal.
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
 * Returns the store, up and without its data but with the other files on its disk. Capacity is rounded to two digits
 * and other files to 5 %, because otherwise no two stores of a dump would count as equal.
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

/** Places `count` Regions under these rules. Yields every few milliseconds. */
export function samplingOf(
  config: Config,
  { stores, dataBytes, peers, isAllData }: Omit<EmptyStores, 'disks'>,
  rules: readonly Rule[],
  count: number,
): Generator<void, Sample> {
  const dice = randomStream(seed, 'steady');
  return sampling({ view: clusterView({ stores, config }), rules, dataBytes, count, dice, peers, isAllData });
}
