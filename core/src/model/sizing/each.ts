/** The machine of which so many are needed: as the plan or the topology has it, else as TiDB's documentation advises. */

import type { Sheet } from '../../engines/formula/sheet';
import type { Instance } from '../../input/cluster/cluster';
import type { Component, NodeMachine } from '../results/size-result';
import { instancesOf, roleOf } from './components';
import type { Subject } from './subject';

export function eachOf({ cluster, plan }: Subject, sheet: Sheet, component: Component): NodeMachine {
  const role = roleOf(component);
  const nodes = instancesOf(cluster, component);
  const planned = plan?.hardware.get(role) ?? plan?.hardware.get('default');
  const advised = (name: string) => Math.round(sheet.value(`${role}_node_${name}`)?.mid ?? 0);
  const disk = role === 'tikv' ? sheet.value('store_disk')?.mid : role === 'tidb' ? 0 : middle(nodes, diskOf);
  return {
    cores: middle(nodes, coresOf(nodes)) ?? planned?.cpu?.value.mid ?? advised('cores'),
    memoryBytes: Math.round(
      middle(nodes, memoryOf(nodes)) ?? planned?.memory?.value.mid ?? advised('memory'),
    ),
    diskBytes: Math.round(disk ?? planned?.disks[0]?.size?.value.mid ?? advised('disk')),
  };
}

const diskOf = ({ resources }: Instance) => resources.diskBytes?.value;
const coresOf = (nodes: readonly Instance[]) => partOf(nodes, 'cpuCores');
const memoryOf = (nodes: readonly Instance[]) => partOf(nodes, 'memoryBytes');

/** A machine is whole for its one TiKV, whatever else it runs; several TiKV have a part of it each. */
function partOf(
  nodes: readonly Instance[],
  what: 'cpuCores' | 'memoryBytes',
): (node: Instance) => number | undefined {
  const onHost = new Map<string | undefined, number>();
  for (const { host } of nodes) onHost.set(host?.value, (onHost.get(host?.value) ?? 0) + 1);
  return ({ resources, host }) => {
    const stated = resources[what];
    if (stated === undefined) return undefined;
    return stated.origin === 'plan' && host !== undefined
      ? stated.value / (onHost.get(host.value) ?? 1)
      : stated.value;
  };
}

function middle(nodes: readonly Instance[], of: (node: Instance) => number | undefined): number | undefined {
  const known = nodes
    .map(of)
    .filter((value) => value !== undefined)
    .sort((a, b) => a - b);
  return known[(known.length - 1) >> 1];
}
