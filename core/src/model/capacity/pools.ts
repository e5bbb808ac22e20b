/**
 * Builds the resource pools of a machine, such as its cores or its memory, and records which processes share each pool.
 */

import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Observed } from '../../input/formats/plan/plan';
import type { NodeHardware } from '../description/hardware';
import type { Node } from '../description/nodes';
import type { Resource } from '../results/resource';
import { takesConnections } from '../sizing/connections';

/** One resource that some processes of a machine share, in the unit of its `Work`. */
export interface ResourcePool {
  readonly resource: Resource;
  /** The size of the pool. Undefined if no file gives it. */
  readonly capacity: number | undefined;
  /** The processes that use the pool, by their index on the machine. */
  readonly users: readonly number[];
  /** The amount that every machine needs for itself, such as the memory of the operating system. */
  readonly reserved: number;
  /** For memory: what each process of the machine uses without any load, by process index. */
  readonly idle?: readonly number[];
  /**
   * The amount that is taken by other clusters, and by processes that are not among the `users`. 0 on a new machine.
   */
  readonly foreign: number;
  /** The part of `foreign` that grows with the queries. */
  readonly growing?: number;
  /** True for TiKV's quota for the CPU of requests. Unlike fewer cores, it does not make a request cost more. */
  readonly isRequestQuota?: boolean;
}

/** A node with its hardware. `diskBytes` is its part of the disk. */
export interface NodeWithHardware {
  readonly node: Pick<Node, 'role'>;
  readonly hardware: NodeHardware | undefined;
  readonly diskBytes: number | undefined;
}

/** Returns the pools of the machine that runs these nodes. `observed` holds the plan's measurements. */
export function poolsOf(nodes: readonly NodeWithHardware[], observed: Observed): ResourcePool[] {
  const pools = new Map<string, ResourcePool>();
  // Adds the process at `index` to a pool. Processes with the same `key` share the pool. By default each has its own.
  const addUser = (index: number, resource: Resource, capacity?: number, key = `${index}`, foreign = 0) => {
    const users = [...(pools.get(`${resource} ${key}`)?.users ?? []), index];
    pools.set(`${resource} ${key}`, { resource, capacity, users, reserved: 0, foreign });
  };
  const hasSeparateCpuPool = separateCpuPoolTest(nodes, observed);
  nodes.forEach(({ node: { role }, hardware, diskBytes }, index) => {
    // Add one pool for each set of cores that the process may use. A set without a `key` is a CPU quota for this
    // process alone.
    for (const { key, cores } of hardware?.cores ?? []) {
      // `tenants` are the processes of other clusters on the machine.
      const foreign = key === 'machine' ? hardware?.tenants?.busyCores : 0;
      addUser(
        index,
        'cpu',
        cores,
        `${hasSeparateCpuPool(role) ? role : ''} ${key ?? index} ${cores}`,
        foreign,
      );
    }
    if (!hardware?.cores.length) addUser(index, 'cpu');
    if (hardware?.requestCores !== undefined) {
      const quota = { capacity: hardware.requestCores, users: [index], isRequestQuota: true };
      pools.set(`requests ${index}`, { resource: 'cpu', reserved: 0, foreign: 0, ...quota });
    }
    if (role === 'pd') addUser(index, 'timestamps');
    else addUser(index, 'network', undefined, role === 'tiflash' ? undefined : 'machine');
    if (takesConnections(role)) addUser(index, 'connections', hardware?.connections);
    if (role === 'tikv' || role === 'tiflash') {
      addUser(index, 'disk-space', diskBytes);
      // TiFlash's disk traffic is given as a fraction of one node's bandwidth, so its pool needs no capacity in bytes.
      addUser(index, 'disk-bandwidth', role === 'tikv' ? hardware?.diskBytesPerSecond : undefined);
    }
    if (role === 'tikv') {
      addUser(index, 'iops', hardware?.iops);
      addUser(index, 'regions');
      addUser(index, 'restore');
    }
  });
  return [...pools.values(), ...memoryPools(nodes)];
}

/**
 * Returns a predicate that says whether a role gets its own CPU pool, so that its use is not added to that of other
 * roles.
 * - All roles do if their observed CPU shares add up to more than 1. Each share must then have been measured for the
 *   whole machine.
 * - PD does if any share is observed, because its estimated use must not be added to a measurement.
 */
function separateCpuPoolTest(
  nodes: readonly NodeWithHardware[],
  observed: Observed,
): (role: Role) => boolean {
  const totalObservedShare = sum(
    (['tidb', 'tikv', 'tiflash'] as const)
      .filter((role) => nodes.some(({ node }) => node.role === role))
      .map((role) => observed[`${role}Cpu`]?.value.mid ?? 0),
  );
  return (role) => totalObservedShare > 1 || (role === 'pd' && totalObservedShare > 0);
}

/** Returns the memory pools: one for the machine or for each Pod, and one for each process with its own limit. */
function memoryPools(nodes: readonly NodeWithHardware[]): ResourcePool[] {
  const idle = nodes.map(({ hardware }) => hardware?.memory?.idleBytes ?? 0);
  const pool = (
    capacity: number | undefined,
    users: readonly number[],
    reserved = 0,
    foreign = 0,
  ): ResourcePool => ({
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
    const hasOwnLimit = capBytes !== undefined && capBytes !== totalBytes;
    return [
      ...(index === users[0] ? [pool(totalBytes, users, systemBytes, otherBytes)] : []),
      ...(hasOwnLimit ? [pool(capBytes, [index])] : []),
    ];
  });
}
