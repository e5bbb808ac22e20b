/** What each node may use of its machine, as far as the files give it. Disk sizes are with the stores. */

import type { Cluster, Instance, Tenants } from '../../input/cluster/cluster';
import { connectionLimits } from '../sizing/connections';
import { type CorePool, corePools } from '../sizing/core-pools';
import { machineMemories } from '../sizing/memory/process-memory';

export interface NodeHardware {
  readonly cores: readonly CorePool[];
  /** Bytes that the process sees. */
  readonly memoryBytes: number | undefined;
  /** Bytes of the whole machine. */
  readonly machineMemoryBytes: number | undefined;
  /** Bytes that its caches and limits may take, whatever the load is. */
  readonly reservedBytes: number;
  readonly iops: number | undefined;
  readonly diskBytesPerSecond: number | undefined;
  readonly connections: number | undefined;
  readonly tenants: Tenants | undefined;
}

/** By the node's id. */
export function hardwareOf(cluster: Cluster): ReadonlyMap<string, NodeHardware> {
  const connectionsOf = connectionLimits(cluster);
  const reserved = new Map<Instance, number>();
  for (const { processes } of machineMemories(cluster))
    for (const { instance, bytes } of processes) reserved.set(instance, bytes);
  return new Map(
    cluster.instances.map((instance) => {
      const { id, role, host, resources } = instance;
      const hardware: NodeHardware = {
        cores: corePools(instance),
        memoryBytes: resources.memoryBytes?.value,
        machineMemoryBytes: resources.machineMemoryBytes?.value,
        reservedBytes: reserved.get(instance) ?? 0,
        iops: resources.diskIops?.value,
        diskBytesPerSecond: resources.diskBytesPerSecond?.value,
        connections: role === 'tidb' ? connectionsOf(instance) : undefined,
        tenants: host && cluster.tenants?.get(host.value),
      };
      return [id, hardware];
    }),
  );
}
