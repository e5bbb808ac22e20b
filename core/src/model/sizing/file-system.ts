/**
 * Assumes the space that the file system of a TiKV's disk reserves. PD and TiKV go by the available space, which lacks it.
 * A store's used space does not show it, so it lowers the limits and is no part of a fill.
 */

import { remembered } from '../../base/collections/remembered';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { volumeKindOf } from '../../input/formats/operator/volume-kind';
import { raisedReserveShare } from './reserve';
import type { Subject } from './subject';

/** A plain `mkfs.ext4`, as in TiDB's manual (check-before-deployment), reserves this share. Source: mke2fs(8), `-m`. */
const ext4Share = 0.05;

/** If TiKV itself reserves more than this share of a disk, ext4's would leave no room, and no count of stores. */
const maxOwnShare = 0.75;

/**
 * Returns the fraction of each TiKV's disk that is assumed to be reserved. It is 0 once the available space is measured,
 * because the other files then include the real reserve. If the stores differ, the largest share counts.
 */
export const fileSystemShareOf = remembered(({ cluster, plan, profile, shapes }: Subject): number => {
  const stores = cluster.instances.filter(isTiKV);
  const isMeasured =
    plan?.observed.otherFiles !== undefined ||
    stores.some(
      (store) => cluster.otherBytes?.has(store.id) || cluster.running?.storeOf.get(store)?.availableBytes,
    );
  const isTiny = (raisedReserveShare(cluster, shapes.tikv.diskBytes) ?? 0) > maxOwnShare;
  // The capacity-planning text has a factor of its own for all reserves.
  if (isMeasured || isTiny || profile === 'textbook' || !hasOwnFileSystems(cluster)) return 0;
  return Math.max(0, ...stores.map((store) => shareOn(store, stores)));
});

/** Kubernetes formats a volume without a reserve, but it finds a local one formatted. Source: k8s.io/mount-utils, `-m0`. */
function hasOwnFileSystems(cluster: Cluster): boolean {
  const podSets = cluster.kubernetes?.podSets;
  return podSets?.some((set) => set.role === 'tikv' && volumeKindOf(set, cluster) === 'local') ?? true;
}

/** Returns the part of a store's capacity that lies in the reserve. `raftstore.capacity` may leave the reserve out. */
function shareOn(store: Instance, stores: readonly Instance[]): number {
  const { diskBytes: capacity, machineDiskBytes, sharedDisk } = store.resources;
  if (capacity?.origin !== 'file' || !capacity.value || machineDiskBytes === undefined) return ext4Share;
  const sharers =
    sharedDisk === undefined
      ? 1
      : stores.filter(({ resources }) => resources.sharedDisk === sharedDisk).length;
  const share = 1 - ((1 - ext4Share) * machineDiskBytes) / sharers / capacity.value;
  return Math.min(ext4Share, Number(share.toFixed(3)));
}
