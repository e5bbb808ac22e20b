/** Finds the stores that `raftstore.capacity` keeps from using their disks. A larger disk does not help such a store. */

import type { ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { type Cluster, type Instance, isTiKV } from '../cluster/cluster';
import { findPath } from '../formats/keys';
import { sharedConfig } from './component-maps';

export interface CappedStore {
  readonly store: Instance;
  /** The value of the setting. */
  readonly at: ScalarNode;
  readonly capacityBytes: number;
  /** The store's part of its disk. Undefined if no file gives the disk. */
  readonly diskBytes: number | undefined;
}

/** A setting that is this near the disk's size only keeps a reserve. */
const minGain = 1.1;

/** Returns the stores of a TiUP topology whose setting is well below their disk, or whose disk is unknown. */
export function cappedStores(cluster: Cluster): CappedStore[] {
  const stores = cluster.instances.filter(isTiKV);
  const settingIn = (config: Instance['config']) =>
    asScalar(findPath(asMap(config), 'raftstore.capacity')?.value);
  return stores.flatMap((store) => {
    const { diskBytes: capacity, machineDiskBytes, sharedDisk } = store.resources;
    const at =
      store.host &&
      capacity?.origin === 'file' &&
      (settingIn(store.config) ?? settingIn(sharedConfig(cluster, 'tikv')));
    if (!at) return [];
    const sharers =
      sharedDisk === undefined
        ? 1
        : stores.filter(({ resources }) => resources.sharedDisk === sharedDisk).length;
    const diskBytes = machineDiskBytes && machineDiskBytes / sharers;
    return (diskBytes ?? Number.POSITIVE_INFINITY) > minGain * capacity.value
      ? { store, at, capacityBytes: capacity.value, diskBytes }
      : [];
  });
}
