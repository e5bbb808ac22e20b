/** Computes each store's part of its disk, so that a disk that several stores share counts once. */
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { disksOf } from '../../input/cluster/shared-disks';

/**
 * Returns a function that gives a store's bytes, or undefined for an unknown disk. A plan's disks are already
 * divided, but each store reports the whole disk to PD.
 */
export function diskParts({
  instances,
  running,
}: Pick<Cluster, 'instances' | 'running'>): (store: Instance) => number | undefined {
  const stated = ({ resources }: Instance) => resources.diskBytes?.value;
  if (running === undefined) return stated;
  const stores = instances.filter(({ role }) => role === 'tikv' || role === 'tiflash');
  const disks = disksOf(stores, (store) => running.storeOf.get(store));
  const sharing = new Map<number, number>();
  for (const disk of disks) sharing.set(disk, (sharing.get(disk) ?? 0) + 1);
  const parts = new Map<Instance, number>();
  stores.forEach((store, at) => {
    const count = sharing.get(disks[at] ?? at) ?? 1;
    const whole = running.storeOf.get(store)?.capacityBytes?.value;
    if (count > 1 && whole !== undefined) parts.set(store, whole / count);
  });
  return (store) => parts.get(store) ?? stated(store);
}
