/** Gives the stores of a cluster another size of memory, without editing its files. */

import { withInstances } from '../../../input/cluster/as-running';
import { type Cluster, type Instance, isTiKV } from '../../../input/cluster/cluster';
import type { Sourced } from '../../../input/cluster/source';
import { machineOf } from '../components';

/**
 * Returns the cluster with `factor` times the memory for TiKV. A store's machine, its limit and its stated cache all
 * change by that factor. A store of unknown memory starts from a limit of `assumedBytes`.
 */
export function withOtherMemory(cluster: Cluster, factor: number, assumedBytes: number): Cluster {
  const machines = new Set(cluster.instances.filter(isTiKV).map(machineOf));
  const times = (size: Sourced<number>) => ({ ...size, value: size.value * factor });
  const resized = (instance: Instance): Instance => {
    const { resources } = instance;
    const { machineMemoryBytes, memoryBytes } = resources;
    const machine = machineMemoryBytes && { machineMemoryBytes: times(machineMemoryBytes) };
    // Another process on the machine sees all of its memory, unless it has a limit of its own.
    const own = isTiKV(instance)
      ? {
          memoryFactor: factor,
          memoryBytes: times(memoryBytes ?? { value: assumedBytes, origin: 'default' }),
        }
      : memoryBytes?.origin === 'plan' && { memoryBytes: times(memoryBytes) };
    return { ...instance, resources: { ...resources, ...machine, ...own } };
  };
  const instances = cluster.instances.map((one) => (machines.has(machineOf(one)) ? resized(one) : one));
  return withInstances(cluster, instances);
}
