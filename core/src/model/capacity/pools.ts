/** What the processes of one machine draw on, and which of it they share. */

import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Observed } from '../../input/formats/plan/plan';
import type { NodeHardware } from '../description/hardware';
import type { Node } from '../description/nodes';
import type { Resource } from '../results/resource';

/** One resource that some processes of a machine share, in the unit of its `Work`. */
export interface Pool {
  readonly resource: Resource;
  /** Undefined where no file gives it. */
  readonly capacity: number | undefined;
  /** The processes, by their index on the machine. */
  readonly users: readonly number[];
  /** Taken whatever the load is: TiKV's caches. */
  readonly reserved: number;
  /** Taken by other clusters and, of memory, by other components. A new machine has none of it. */
  readonly foreign: number;
}

/** A node with its hardware. `diskBytes` is its part of the disk. */
export interface Equipped {
  readonly node: Pick<Node, 'role'>;
  readonly hardware: NodeHardware | undefined;
  readonly diskBytes: number | undefined;
}

/** The pools of the machine that runs these nodes. */
export function poolsOf(nodes: readonly Equipped[], observed: Observed): Pool[] {
  const pools = new Map<string, Pool>();
  const use = (index: number, resource: Resource, capacity?: number, key = `${index}`, foreign = 0) => {
    const users = [...(pools.get(`${resource} ${key}`)?.users ?? []), index];
    pools.set(`${resource} ${key}`, { resource, capacity, users, reserved: 0, foreign });
  };
  const isApart = measuredApart(nodes, observed);
  nodes.forEach(({ node: { role }, hardware, diskBytes }, index) => {
    for (const { key, cores } of hardware?.cores ?? []) {
      const foreign = key === 'machine' ? hardware?.tenants?.busyCores : 0;
      use(index, 'cpu', cores, `${isApart(role) ? role : ''} ${key ?? index} ${cores}`, foreign);
    }
    if (!hardware?.cores.length) use(index, 'cpu');
    if (role === 'pd') use(index, 'timestamps');
    else use(index, 'network', undefined, role === 'tiflash' ? undefined : 'machine');
    if (role === 'tidb') use(index, 'connections', hardware?.connections);
    if (role === 'tikv' || role === 'tiflash') {
      use(index, 'disk-space', diskBytes);
      // TiFlash's traffic is measured as a share of a node, not in bytes.
      use(index, 'disk-bandwidth', role === 'tikv' ? hardware?.diskBytesPerSecond : undefined);
    }
    if (role === 'tikv') {
      use(index, 'iops', hardware?.iops);
      use(index, 'regions');
    }
  });
  return [...pools.values(), ...memoryPool(nodes)];
}

/**
 * Whose CPU use must not be added to that of its neighbours. Measured shares that add up to more than the machine are
 * of the machine, and not of a process. And PD's use is an estimate, which must not change what was measured.
 */
function measuredApart(nodes: readonly Equipped[], observed: Observed): (role: Role) => boolean {
  const total = sum(
    (['tidb', 'tikv', 'tiflash'] as const)
      .filter((role) => nodes.some(({ node }) => node.role === role))
      .map((role) => observed[`${role}Cpu`]?.value.mid ?? 0),
  );
  return (role) => total > 1 || (role === 'pd' && total > 0);
}

function memoryPool(nodes: readonly Equipped[]): Pool[] {
  const takers = nodes.flatMap(({ node, hardware }, index) =>
    hardware?.reservedBytes ? [{ ...hardware, index, isStore: node.role === 'tikv' }] : [],
  );
  const stores = takers.filter(({ isStore }) => isStore);
  const tenants = takers[0]?.tenants?.memoryBytes ?? 0;
  // A TiDB or TiFlash that is alone keeps within its memory.
  if (stores.length === 0 && takers.length < 2 && tenants === 0) return [];
  const machine = Math.max(...takers.map(({ machineMemoryBytes = 0 }) => machineMemoryBytes));
  const limits = sum(takers.map(({ memoryBytes = 0 }) => memoryBytes));
  const reserved = sum(stores.map(({ reservedBytes }) => reservedBytes));
  return [
    {
      resource: 'memory',
      capacity: Math.min(machine || Number.POSITIVE_INFINITY, limits + tenants),
      users: (stores.length > 0 ? stores : takers).map(({ index }) => index),
      reserved,
      foreign: sum(takers.map(({ reservedBytes }) => reservedBytes)) - reserved + tenants,
    },
  ];
}
