/** The machine of which so many are needed: as the plan or the topology has it, else as TiDB's documentation advises. */

import type { Component, NodeMachine } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';
import type { Demand } from '../../model/sizing/demand';
import { diskParts } from '../../model/sizing/disk-parts';
import { median, memoryOf } from '../../model/sizing/hardware';

/** What one node has: the one with the id `like`, else the median. Several of a component on one machine have a part each. */
export function eachOf(
  { subject: { cluster }, sheet }: Demand,
  component: Component,
  like?: string | null,
): NodeMachine {
  const role = roleOf(component);
  const nodes = instancesOf(cluster, component);
  const at = nodes.findIndex(({ id }) => id === like);
  const stated = (values: readonly (number | undefined)[]) => values[at] ?? median(values);

  const usual = (name: string) => sheet.value(name)?.mid ?? 0;
  const disk =
    stated(nodes.map(diskParts(cluster))) ?? usual(role === 'tikv' ? 'store_disk' : `${role}_node_disk`);
  return {
    cores: stated(coresOf(nodes)) ?? usual(`${role}_node_cores`),
    memoryBytes: Math.round(stated(memoryOf(nodes)) ?? usual(`${role}_node_memory`)),
    diskBytes: role === 'tidb' ? 0 : Math.round(disk),
  };
}
