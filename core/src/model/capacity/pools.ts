/** Builds the pools of a machine: the resources that its processes use, and which of them they share. */

import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Observed } from '../../input/formats/plan/plan';
import type { NodeHardware } from '../description/hardware';
import type { Node } from '../description/nodes';
import type { Resource } from '../results/resource';

/** One resource that some processes of a machine share, in the unit of its `Work`. */
export interface Pool {
  readonly resource: Resource;
  /** The size of the pool. Undefined if no file gives it. */
  readonly capacity: number | undefined;
  /** The processes that use the pool, by their index on the machine. */
  readonly users: readonly number[];
  /** The amount that is used on any machine, such as the memory of the operating system. */
  readonly reserved: number;
  /** For memory: what each process of the machine uses without any load, by process index. */
  readonly idle?: readonly number[];
  /** The amount used by other clusters, and by components that are not counted for this resource. 0 on a new machine. */
  readonly foreign: number;
  /** The part of `foreign` that grows with the queries. */
  readonly growing?: number;
}

/** A node with its hardware. `diskBytes` is its part of the disk. */
export interface Equipped {
  readonly node: Pick<Node, 'role'>;
  readonly hardware: NodeHardware | undefined;
  readonly diskBytes: number | undefined;
}

/** Returns the pools of the machine that runs these nodes. */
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
      use(index, 'restore');
    }
  });
  return [...pools.values(), ...memoryPools(nodes)];
}

/**
 * Returns a test for the roles whose CPU use must not be added to that of the other processes on the machine. If the
 * measured shares add up to more than 1, each must describe the whole machine. Also, PD's use is an estimate, which
 * must not change a measurement.
 */
function measuredApart(nodes: readonly Equipped[], observed: Observed): (role: Role) => boolean {
  const total = sum(
    (['tidb', 'tikv', 'tiflash'] as const)
      .filter((role) => nodes.some(({ node }) => node.role === role))
      .map((role) => observed[`${role}Cpu`]?.value.mid ?? 0),
  );
  return (role) => total > 1 || (role === 'pd' && total > 0);
}

/** Returns the memory pools: one for the machine or for each Pod, and one for each process with its own limit. */
function memoryPools(nodes: readonly Equipped[]): Pool[] {
  const idle = nodes.map(({ hardware }) => hardware?.memory?.idleBytes ?? 0);
  const pool = (capacity: number | undefined, users: readonly number[], reserved = 0, foreign = 0): Pool => ({
    resource: 'memory',
    capacity,
    users,
    reserved,
    foreign,
    idle,
  });
  return nodes.flatMap(({ hardware }, index) => {
    if (hardware?.memory === undefined) return [];
    const { totalBytes, capBytes, systemBytes, otherBytes, isPod } = hardware.memory;
    const users = isPod ? [index] : [...nodes.keys()];
    const isCapped = capBytes !== undefined && capBytes !== totalBytes;
    return [
      ...(index === users[0] ? [pool(totalBytes, users, systemBytes, otherBytes)] : []),
      ...(isCapped ? [pool(capBytes, [index])] : []),
    ];
  });
}
