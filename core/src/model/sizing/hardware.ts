/** Summarises the machines of each role, as far as the plan and the topology give them. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { machineOf } from './components';
import { coresOf } from './core-pools';
import { diskParts } from './disk-parts';

/** The hardware of a typical node of a role, in bytes and cores. A value is undefined if no file gives it. */
export interface StatedShape {
  readonly count: number;
  /** The total cores of the role, as a number of nodes with `cpuCores` each. */
  readonly usualNodes: number;
  readonly cpuCores: number | undefined;
  readonly memoryBytes: number | undefined;
  /** A Pod's requests, or 0 without a request. A machine that is assumed for the Pod is at least this large. */
  readonly requested: { readonly cpuCores: number; readonly memoryBytes: number };
  readonly diskBytes: number | undefined;
  readonly diskIops: number | undefined;
  readonly diskBytesPerSecond: number | undefined;
  /** True if any of these values comes from the plan, and not from the topology. */
  readonly planned: boolean;
}

/** Returns the number of nodes and the median hardware of each role. */
export function statedShapes(
  cluster: Cluster,
  plan: Plan | undefined,
): Readonly<Record<SizedRole, StatedShape>> {
  const diskOf = diskParts(cluster);
  const shapeOf = (role: SizedRole): StatedShape => {
    const nodes = cluster.instances.filter((instance) => instance.role === role);
    const planned =
      nodes.length > 0 ? undefined : (plan?.hardware.get(role) ?? plan?.hardware.get('default'));
    const cores = coresOf(nodes);
    const cpuCores = median(cores) ?? planned?.cpu?.value.mid;

    return {
      count: nodes.length,
      usualNodes: cpuCores ? sum(cores.map((own = cpuCores) => own / cpuCores)) : nodes.length,
      requested: {
        cpuCores: median(nodes.map(({ resources }) => resources.requestedCores?.value)) ?? 0,
        memoryBytes: median(nodes.map(({ resources }) => resources.requestedMemoryBytes?.value)) ?? 0,
      },
      planned:
        planned !== undefined ||
        nodes.some(({ resources: { cpuCores, memoryBytes, diskBytes } }) =>
          [cpuCores, memoryBytes, diskBytes].some((stated) => stated?.origin === 'plan'),
        ),
      cpuCores,
      memoryBytes: median(memoryOf(nodes)) ?? planned?.memory?.value.mid,
      diskBytes: median(nodes.map(diskOf)) ?? planned?.disks[0]?.size?.value.mid,
      diskIops: median(nodes.map(({ resources }) => resources.diskIops?.value)),
      diskBytesPerSecond: median(nodes.map(({ resources }) => resources.diskBytesPerSecond?.value)),
    };
  };
  return {
    tidb: shapeOf('tidb'),
    tikv: shapeOf('tikv'),
    pd: shapeOf('pd'),
    tiflash: shapeOf('tiflash'),
    tiproxy: shapeOf('tiproxy'),
    ticdc: shapeOf('ticdc'),
    monitoring: shapeOf('monitoring'),
  };
}

/**
 * Returns the memory of each node in bytes. A machine's memory is divided among the nodes on it, and a limit applies
 * to one node.
 */
export function memoryOf(nodes: readonly Instance[]): (number | undefined)[] {
  const onMachine = groupBy(nodes, machineOf);
  return nodes.map((node) => {
    const memory = node.resources.memoryBytes;
    const users = memory?.origin === 'plan' ? onMachine.get(machineOf(node))?.length : 1;
    return memory && memory.value / (users ?? 1);
  });
}

/** Returns the lower median of the known values. */
export function median(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined).sort((a, b) => a - b);
  return known[(known.length - 1) >> 1];
}
