/** Collects what each node may use of its machine, as far as the files give it. Disk sizes are described with the stores. */

import { sum } from '../../base/collections/sum';
import type { Cluster, Instance, Tenants } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { loadedComponentOf } from '../sizing/components';
import { connectionLimits } from '../sizing/connections';
import { type CorePool, corePools } from '../sizing/core-pools';
import { idleMemoryBudgets } from '../sizing/memory/machines';

export interface NodeHardware {
  readonly cores: readonly CorePool[];
  readonly memory: NodeMemory | undefined;
  readonly iops: number | undefined;
  readonly diskBytesPerSecond: number | undefined;
  readonly connections: number | undefined;
  readonly tenants: Tenants | undefined;
}

/** A node's figures in the memory budget of its machine or Pod, without any load, in bytes. */
interface NodeMemory {
  readonly idleBytes: number;
  readonly capBytes: number | undefined;
  /** The memory of the machine or the Pod. */
  readonly totalBytes: number | undefined;
  readonly systemBytes: number;
  /** The memory of other clusters, and of components that are not counted, such as monitoring. */
  readonly otherBytes: number;
  readonly isPod: boolean;
}

/** Returns the hardware of each node, by node id. */
export function hardwareOf(cluster: Cluster, plan: Plan | undefined): ReadonlyMap<string, NodeHardware> {
  const connectionsOf = connectionLimits(cluster);
  const memories = memoriesOf(cluster, plan);
  return new Map(
    cluster.instances.map((instance) => {
      const { id, role, host, resources } = instance;
      const hardware: NodeHardware = {
        cores: corePools(instance),
        memory: memories.get(instance),
        iops: resources.diskIops?.value,
        diskBytesPerSecond: resources.diskBytesPerSecond?.value,
        connections: role === 'tidb' ? connectionsOf(instance) : undefined,
        tenants: host && cluster.tenants?.get(host.value),
      };
      return [id, hardware];
    }),
  );
}

function memoriesOf(cluster: Cluster, plan: Plan | undefined): ReadonlyMap<Instance, NodeMemory> {
  const memories = new Map<Instance, NodeMemory>();
  for (const { processes, totalBytes, system, tenants } of idleMemoryBudgets(cluster, plan)) {
    const others = processes.filter(({ instance }) => loadedComponentOf(instance) === undefined);
    const otherBytes = sum(others.map(({ needs }) => needs.bytes)) + (tenants?.memoryBytes ?? 0);
    for (const { instance, needs, capBytes } of processes)
      memories.set(instance, {
        idleBytes: needs.bytes,
        capBytes,
        totalBytes: totalBytes ?? undefined,
        systemBytes: system.bytes.mid,
        otherBytes,
        isPod: instance.host === undefined,
      });
  }
  return memories;
}
