/** Assigns each machine of a cluster to the component whose hardware question covers it. A machine is the list of its processes. */

import { groupBy } from '../../base/collections/maps';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isStore } from '../../input/cluster/cluster';
import { componentNames, machineOf } from '../../model/sizing/components';

/**
 * The components, in the order in which they are asked about. A shared machine belongs to the first component in this
 * list that runs on it.
 */
const components = [
  { role: 'tikv', name: 'TiKV', typicalGiB: 64 },
  { role: 'tiflash', name: 'TiFlash', typicalGiB: 128 },
  { role: 'tidb', name: 'TiDB', typicalGiB: 48 },
  { role: 'pd', name: 'PD', typicalGiB: 16 },
  { role: 'tiproxy', name: 'TiProxy', typicalGiB: 16 },
  { role: 'ticdc', name: 'TiCDC', typicalGiB: 64 },
  { role: 'monitoring', name: 'Prometheus', typicalGiB: 16 },
] as const;

/** Returns each component with its machines and its `diskUsers`, the instances that need a disk size. */
export function hardwareByComponent({ instances }: Cluster) {
  const machines = [...groupBy(instances, machineOf).values()];
  const machinesByComponent = groupBy(machines, (processes) =>
    components.find(({ role }) => processes.some((instance) => instance.role === role)),
  );
  return components.map((component) => {
    const { role } = component;
    const owned: Instance[][] = machinesByComponent.get(component) ?? [];
    // Always ask for the disks of stores. For PD, TiCDC and monitoring, ask only if a machine belongs to the
    // component.
    const keepsData = isStore({ role }) || (owned.length > 0 && role !== 'tidb' && role !== 'tiproxy');
    const diskUsers = keepsData ? instances.filter((one) => one.role === role) : [];
    const name: string = component.name;
    return {
      ...component,
      name,
      id: `hardware.${role}`,
      isByHost: false,
      diskUsers,
      machines: owned,
      clusterMachineCount: machines.length,
    };
  });
}

export type ComponentHardware = ReturnType<typeof hardwareByComponent>[number];

/**
 * Splits TiFlash on S3 into Write Nodes and Compute Nodes, which have different machines. The plan has one section for
 * all of TiFlash, so their sizes are written for each host. Pods have no host, and are not split.
 */
export function byTiflashMode(component: ComponentHardware): ComponentHardware[] {
  const { id, diskUsers, machines } = component;
  const computes = ({ tiflashMode }: Instance) => tiflashMode === 'compute';
  if (!diskUsers.some(computes) || diskUsers.every(computes) || diskUsers.some(({ host }) => !host))
    return [component];
  return [false, true].map((isCompute) => ({
    ...component,
    id: isCompute ? `${id}Compute` : id,
    name: componentNames[isCompute ? 'tiflash-compute' : 'tiflash-write'],
    isByHost: true,
    diskUsers: diskUsers.filter((one) => computes(one) === isCompute),
    machines: machines.filter((processes) => processes.some(computes) === isCompute),
  }));
}

/** Returns true if a store's machines also run TiDB, so that their size is not that of the store. */
export function sharesMachines({ role, machines }: ComponentHardware): boolean {
  return isStore({ role }) && machines.some((processes) => processes.some((one) => one.role === 'tidb'));
}
