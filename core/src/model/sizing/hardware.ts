/** What machines the topology has, as far as plan and topology say it. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { machineOf } from './components';
import { coresOf } from './core-pools';
import { diskParts } from './disk-parts';

/** What one node of a role has; undefined where nothing says it. Bytes and cores. */
export interface StatedShape {
  readonly count: number;
  /** The cores of all of them, in nodes of `cpuCores`. */
  readonly usualNodes: number;
  readonly cpuCores: number | undefined;
  readonly memoryBytes: number | undefined;
  /** What a Pod requests, and 0 without a request. A machine that is assumed for it is at least this large. */
  readonly requested: { readonly cpuCores: number; readonly memoryBytes: number };
  readonly diskBytes: number | undefined;
  readonly diskIops: number | undefined;
  readonly diskBytesPerSecond: number | undefined;
  /** The plan says something of it, and not the topology alone. */
  readonly planned: boolean;
}

/** A role's nodes: how many, and the middle one of what is said of them. */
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

/** Returns the bytes of each of these nodes. A machine's memory is divided among those on it, and a limit is the node's own. */
export function memoryOf(nodes: readonly Instance[]): (number | undefined)[] {
  const onMachine = groupBy(nodes, machineOf);
  return nodes.map((node) => {
    const memory = node.resources.memoryBytes;
    const users = memory?.origin === 'plan' ? onMachine.get(machineOf(node))?.length : 1;
    return memory && memory.value / (users ?? 1);
  });
}

/** The lower median of the values that are known. */
export function median(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined).sort((a, b) => a - b);
  return known[(known.length - 1) >> 1];
}
