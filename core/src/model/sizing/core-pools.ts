/** Determines the cores that a process may run on. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asScalar, find } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { machineOf } from './components';

/** Cores that all processes of a machine with the same key share. */
export interface CorePool {
  /** Undefined for a quota, which applies to one process only. */
  readonly key: string | undefined;
  readonly cores: number;
}

/**
 * Returns all pools that limit a process: the machine's cores, those that `numa_node` or `numa_cores` pin it to, and
 * its own quota. Empty if no file gives any.
 */
export const corePools = remembered((instance: Instance): readonly CorePool[] => {
  const { cpuCores, machineCores } = instance.resources;
  const pinned = pinnedCores(instance);
  const pools: CorePool[] = pinned === undefined ? [] : [pinned];
  if (machineCores !== undefined) pools.push({ key: 'machine', cores: machineCores.value });
  if (cpuCores !== undefined && cpuCores.origin !== 'plan')
    pools.push({ key: undefined, cores: cpuCores.value });
  return pools.filter(({ cores }) => cores > 0);
});

/** Servers with NUMA mostly have two sockets. */
const usualNumaNodes = 2;

const pinningOf = remembered((node: YamlNode) =>
  ['numa_node', 'numa_cores'].map(
    (key) => asScalar(find(asMap(node), key)?.value)?.text.replaceAll(' ', '') ?? '',
  ),
);

function pinnedCores({ node, resources: { machineCores, numaNodes } }: Instance): CorePool | undefined {
  if (machineCores === undefined || node === undefined) return undefined;
  const [nodes = '', cores = ''] = pinningOf(node);
  if (nodes === '') return undefined;

  if (cores !== '') return { key: `cores ${cores}`, cores: listLength(cores) };
  const share = Math.min(1, listLength(nodes) / (numaNodes?.value ?? usualNumaNodes));
  return { key: `numa ${nodes}`, cores: machineCores.value * share };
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
  const onMachine = groupBy(nodes, machineOf);
  return nodes.map((node) => {
    const sameMachine = onMachine.get(machineOf(node)) ?? [node];
    const users = (key: string) =>
      sameMachine.filter((one) => corePools(one).some((pool) => pool.key === key)).length;
    const parts = corePools(node).map(({ key, cores }) => (key === undefined ? cores : cores / users(key)));
    return parts.length === 0 ? undefined : Math.min(...parts);
  });
}
