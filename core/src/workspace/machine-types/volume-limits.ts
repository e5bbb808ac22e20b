/** Holds the volumes of each store to the speed that the type of its machine allows. */

import { groupBy } from '../../base/collections/maps';
import { present } from '../../base/collections/present';
import { localRoomFor } from '../../base/facts/clouds/machine-type';
import { statedSpeedOf } from '../../input/cluster/apply-plan';
import { withInstances } from '../../input/cluster/as-running';
import {
  type Cluster,
  type Instance,
  isStore,
  type Resources,
  type StatedDiskSpeed,
} from '../../input/cluster/cluster';
import type { Sourced } from '../../input/cluster/source';

/** Returns the cluster with these limits. The stores of a machine get equal parts, even if each has its own volume. */
export function withVolumeLimits(cluster: Cluster): Cluster {
  const stores = cluster.instances.filter(isOnVolume);
  if (stores.length === 0) return cluster;
  const machines = groupBy(
    stores,
    ({ host, id }) => host?.value ?? cluster.kubernetes?.nodeOfPod?.get(id) ?? id,
  );
  const limited = new Map(
    [...machines.values()].flatMap((own) =>
      own.map((store) => [store, within(store.resources, own.length)] as const),
    ),
  );
  const instances = cluster.instances.map((one) => {
    const resources = limited.get(one);
    return resources ? { ...one, resources } : one;
  });
  return withInstances(cluster, instances);
}

/** Returns true if a store is on a volume of a known type. A disk that fits on the type's local disks is taken for those. */
function isOnVolume(instance: Instance): boolean {
  const { machineType, machineDiskBytes, diskBytes } = instance.resources;
  if (machineType === undefined || !isStore(instance)) return false;
  const [{ localDiskBytes }, bytes] = [machineType.value, machineDiskBytes ?? diskBytes?.value ?? 0];
  return localDiskBytes === undefined || bytes > localRoomFor(localDiskBytes, bytes);
}

function within(resources: Resources, storeCount: number): Resources {
  const { volumeIops, volumeBytesPerSecond } = resources.machineType?.value ?? {};
  const partOf = (whole: number | undefined): Sourced<number> | undefined =>
    whole === undefined ? undefined : { value: Math.floor(whole / storeCount), origin: 'derived' };
  const limit = present<StatedDiskSpeed>({
    iops: partOf(volumeIops),
    bytesPerSecond: partOf(volumeBytesPerSecond),
  });
  const stated = statedSpeedOf(resources);
  const slower = (key: keyof StatedDiskSpeed) =>
    (stated[key]?.value ?? Infinity) < (limit[key]?.value ?? Infinity) ? stated[key] : limit[key];
  return present<Resources>({
    ...resources,
    volume: { stated, limit },
    diskIops: slower('iops'),
    diskBytesPerSecond: slower('bytesPerSecond'),
  });
}
