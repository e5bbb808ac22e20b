/** Determines the cores that a process may run on, and the memory that is bound to those cores. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { advisedShapes } from '../../base/facts/hardware';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, find } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { machineOf } from './components';

/** The cores of a machine that no file describes. */
export const assumedCores = advisedShapes.physical.tidb.cpuCores;

/** A set of cores to which a process is limited. On one machine, pools with the same key are one shared pool. */
export interface CorePool {
  /** Undefined for a quota, which applies to one process only. */
  readonly key: string | undefined;
  readonly cores: number;
}

/**
 * Returns all pools that limit a process: the machine's cores, the cores to which `numa_node` or `numa_cores` pins
 * it, its own quota, and a limit on its threads. Without any of them, a Pod has the cores that it requests. Otherwise the list is empty.
 */
export const corePools = remembered((instance: Instance): readonly CorePool[] => {
  const { cpuCores, machineCores, requestedCores, throttles } = instance.resources;
  const pinned = pinnedCores(instance);
  const pools: CorePool[] = pinned === undefined ? [] : [pinned];
  if (machineCores !== undefined) pools.push({ key: 'machine', cores: machineCores.value });
  // `cpuCores` is a quota, unless it comes from the plan, where it describes the whole machine.
  if (cpuCores !== undefined && cpuCores.origin !== 'plan')
    pools.push({ key: undefined, cores: cpuCores.value });
  // Only its request is sure to be left for a Pod. A fraction of a core is a placeholder that says nothing about the Node.
  if (pools.length === 0 && requestedCores !== undefined && requestedCores.value >= 1)
    pools.push({ key: undefined, cores: requestedCores.value });
  // A limit on the threads does not show that the machine has as many cores. It counts only below what is known or assumed.
  const otherCores = pools.length === 0 ? assumedCores : Math.min(...pools.map(({ cores }) => cores));
  if (throttles?.cores && throttles.cores.value < otherCores)
    pools.push({ key: undefined, cores: throttles.cores.value });
  return pools.filter(({ cores }) => cores > 0);
});

/** The number of NUMA nodes that is assumed if no file gives it. Servers with NUMA mostly have two sockets. */
const defaultNumaNodes = 2;

/** Returns the values of `numa_node` and `numa_cores` in an instance's YAML node, or '' for one that is unset. */
const pinningOf = remembered((node: YamlNode) =>
  ['numa_node', 'numa_cores'].map(
    (key) => asScalar(find(asMap(node), key)?.value)?.text.replaceAll(' ', '') ?? '',
  ),
);

/** Returns the cores to which TiUP pins a process, or undefined if it is not pinned or its machine's cores are unknown. */
function pinnedCores(instance: Instance): CorePool | undefined {
  const {
    node: yamlNode,
    resources: { machineCores },
  } = instance;
  if (machineCores === undefined || yamlNode === undefined) return undefined;
  const [numaNodeList = '', coreList = ''] = pinningOf(yamlNode);
  if (numaNodeList === '') return undefined;

  if (coreList !== '') return { key: `cores ${coreList}`, cores: listLength(coreList) };
  return { key: `numa ${numaNodeList}`, cores: machineCores.value * numaPartOf(instance).share };
}

/** Returns the value of a process's `numa_node`, and the share of its machine's cores that those NUMA nodes have. */
export function numaPartOf({ node, resources }: Instance): { nodes: string; share: number } {
  const [nodes = ''] = node === undefined ? [] : pinningOf(node);
  const share = nodes === '' ? 1 : listLength(nodes) / (resources.numaNodes?.value ?? defaultNumaNodes);
  return { nodes, share: Math.min(1, share) };
}

/**
 * Returns the memory of the NUMA nodes to which TiUP binds a process, or undefined unless the plan gives the machine's
 * memory and its NUMA nodes. TiUP starts the process with `numactl --membind`, so it can use no other memory.
 */
export function numaMemoryOf({
  node,
  resources: { machineMemoryBytes, numaNodes },
}: Instance): { nodes: string; bytes: number } | undefined {
  if (!machineMemoryBytes || !numaNodes || node === undefined) return undefined;
  const [nodes = ''] = pinningOf(node);
  const share = nodes === '' ? 1 : listLength(nodes) / numaNodes.value;
  return share < 1 ? { nodes, bytes: machineMemoryBytes.value * share } : undefined;
}

/** Counts the entries in a numactl list, such as `0-3,8`. Returns NaN for other text. */
function listLength(list: string): number {
  return sum(
    list.split(',').map((part) => {
      const [first = Number.NaN, last = first] = part.split('-').map(Number);
      return last - first + 1;
    }),
  );
}

/** Returns the cores of each of these nodes. Cores that several of them share are divided among them. */
export function coresOf(nodes: readonly Instance[]): (number | undefined)[] {
  const nodesByMachine = groupBy(nodes, machineOf);
  return nodes.map((node) => {
    const sameMachine = nodesByMachine.get(machineOf(node)) ?? [node];
    const sharerCount = (key: string) =>
      sameMachine.filter((other) => corePools(other).some((pool) => pool.key === key)).length;
    const coresByPool = corePools(node).map(({ key, cores }) =>
      key === undefined ? cores : cores / sharerCount(key),
    );
    return coresByPool.length === 0 ? undefined : Math.min(...coresByPool);
  });
}
