/**
 * Samples the placement of copies if no dump lists them. The `survive` command counts lost Regions in this sample, and
 * the `simulate` command starts from it.
 */

import { typicalFill } from '../../../base/facts/assumed-fill';
import { randomStream } from '../../../base/random';
import { clusterView } from '../../../engines/placement/model/cluster-view';
import type { Config } from '../../../engines/placement/model/config';
import { blankStore, type Store } from '../../../engines/placement/model/store';
import { newestProfile, type PdProfile } from '../../../engines/placement/profile';
import { regionScoreKeyOf } from '../../../engines/placement/settle/load';
import { type Sample, type SampledClass, sampling } from '../../../engines/placement/settle/sample';
import { assumedFillOf } from '../../../model/capacity/losses/assumed-fill';
import { tikvCopies, tikvRulesKey } from '../../../model/description/classes';
import type { Description } from '../../../model/description/describe';
import type { DescribedStore } from '../../../model/description/stores';
import { fileSystemShareOf } from '../../../model/sizing/reserve';

/** The disk size that is assumed if disks are unknown. Any value works, because PD then counts only Regions. */
const placeholderDiskBytes = 1e12;

/** The inputs of a sample. */
export interface EmptyStores {
  /** The stores, all up and holding no Regions yet. Each id is the store's index plus 1. */
  readonly stores: readonly Store[];
  /** Returns the total size of all copies. It is computed on demand, because most samples do not depend on it. */
  readonly dataBytes: () => number;
  /**
   * What is known of the disks:
   * - `known`: their sizes and the amount of data.
   * - `assumed`: only their sizes, so the amount of data is assumed.
   * - `equal`: some sizes are unknown, so all disks count as equal.
   */
  readonly disks: 'known' | 'equal' | 'assumed';
  /** The number of peers that PD counted on each store. Undefined without a dump. */
  readonly peers: readonly number[] | undefined;
  /** True if all data classes have the same rules on TiKV. The counts in `peers` then apply to the sample of each class. */
  readonly hasUniformRules: boolean;
  /** The only difference between PD's versions on which a sample depends. */
  readonly keepsApart: PdProfile['keepsApart'];
}

/** Returns the inputs of a sample on these stores. */
export function emptyStores(described: Description, stores: readonly DescribedStore[]): EmptyStores {
  const { data, dumps, classes } = described;
  const pdStores = stores.map(({ store }) => store);
  // One disk of unknown size cannot be compared with the others, so all disks then count as equal.
  const knowsDisks = pdStores.every(({ capacityBytes }) => capacityBytes > 0);
  const usedBytes = knowsDisks && !data.isAssumed ? sum(pdStores, (store) => store.usedBytes) : 0;
  const capacityBytes = sum(pdStores, (store) => (knowsDisks ? store.capacityBytes : placeholderDiskBytes));
  const reserved = fileSystemShareOf(described.demand.subject);
  const hasRegionCounts = dumps.includes('store') && pdStores.some(({ regionCount }) => regionCount > 0);
  return {
    stores: stores.map(({ store, node }, index) =>
      emptied(store, index + 1, knowsDisks, node.role === 'tikv' ? reserved : 0),
    ),
    dataBytes: () => usedBytes || capacityBytes * (knowsDisks ? assumedFillOf(described) : typicalFill.mid),
    disks: !knowsDisks ? 'equal' : usedBytes > 0 ? 'known' : 'assumed',
    peers: hasRegionCounts ? pdStores.map(({ regionCount }) => regionCount) : undefined,
    hasUniformRules: new Set(classes.map(tikvRulesKey)).size === 1,
    keepsApart: described.view.profile.keepsApart,
  };
}

function sum(stores: readonly Store[], figure: (store: Store) => number): number {
  return stores.reduce((total, store) => total + figure(store), 0);
}

/**
 * Returns a copy of the store that is up and holds no Regions. Other files on its disk remain. The capacity is rounded
 * to two significant digits, and the share of the other files to a multiple of 5 %. Otherwise no two stores of a dump
 * would count as equal. `reserved` is the share of the disk that the file system is assumed to reserve.
 */
function emptied(store: Store, id: number, knowsDisks: boolean, reserved: number): Store {
  const { labels, capacityBytes, availableBytes, usedBytes, regionWeight, leaderWeight } = store;
  const capacity = knowsDisks ? Number(capacityBytes.toPrecision(2)) : 0;
  const otherShare = capacityBytes === 0 ? 0 : 1 - Math.min(1, (availableBytes + usedBytes) / capacityBytes);
  const free = capacity * Math.max(0, 1 - Math.round(otherShare * 20) / 20 - reserved);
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

/** A class of data to sample. `share` is its amount of data, relative to the other classes. */
export interface ClassToSample extends Omit<SampledClass, 'copyBytes'> {
  readonly share: number;
}

/**
 * Returns the size of all copies with which a sample is placed. The sample only compares the scores of stores. If the
 * stores are equal or their counts are known, those compare alike for any amount of data, so one amount stands for all.
 */
export function sampledBytes({
  stores,
  dataBytes,
  peers,
}: Pick<EmptyStores, 'stores' | 'dataBytes' | 'peers'>): number {
  const dependsOnData = peers === undefined && new Set(stores.map(regionScoreKeyOf)).size > 1;
  return dependsOnData
    ? dataBytes()
    : typicalFill.mid * sum(stores, (store) => store.capacityBytes || placeholderDiskBytes);
}

/** Returns the sample of each class. `dataBytes` is the size of all copies on TiKV. Yields every few milliseconds. */
export function samplingOf(
  config: Config,
  empty: Omit<EmptyStores, 'disks'>,
  classes: readonly ClassToSample[],
  { ignoresLeaders = false } = {},
): Generator<void, Sample[]> {
  const { stores, peers, hasUniformRules, keepsApart } = empty;
  const dataBytes = sampledBytes(empty);
  const copies = classes.reduce((total, { rules, share }) => total + share * tikvCopies(rules), 0) || 1;
  const random = randomStream(seed, 'steady');
  return sampling({
    view: clusterView({ stores, config, profile: { ...newestProfile, keepsApart } }),
    classes: classes.map(({ rules, count, share }) => ({
      rules,
      count,
      copyBytes: (dataBytes * share) / copies,
    })),
    dice: random,
    peers,
    isAllData: hasUniformRules,
    ignoresLeaders,
  });
}
