/** Lists the machines that a bill counts: those that stay, and those that the orders add. */

import { groupBy } from '../../../base/collections/maps';
import { remembered, rememberedPair } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { PriceList } from '../../../base/facts/clouds/cloud';
import { isCompanion } from '../../../base/facts/hardware';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { Plan } from '../../../input/formats/plan/plan';
import type { Component, NodeMachine } from '../../../model/results/size-result';
import { componentOf, instancesOf, machineOf, roleOf } from '../../../model/sizing/components';
import type { Order } from '../order';
import { type CloudOffer, offerForFirst, offerForNodes } from './offers';

/** A group of `count` equal machines, each of which runs the components in `runs`. */
export interface PricedMachines {
  readonly count: number;
  readonly runs: readonly Component[];
  /** Returns what a price list offers for one of them. Undefined for a Pod that needs no machine of its own. */
  readonly offer: (list: PriceList, plan?: Plan) => CloudOffer | undefined;
}

export type Sized = Pick<Order, 'component' | 'each'>;

type Machines = PricedMachines & NodeMachine;

export const nodesOnMachines = remembered((cluster: Cluster) => groupBy(cluster.instances, machineOf));

/** Returns the offer for the machine of these nodes. A Pod that sizing does not count runs beside the others. */
export function machineOffer(nodes: readonly Instance[], list: PriceList): CloudOffer | undefined {
  return nodes.some((node) => node.host ?? componentOf(node)) ? rememberedOffer(nodes, list) : undefined;
}

const rememberedOffer = rememberedPair((nodes: readonly Instance[], list: PriceList) => {
  const owners = ownersOf(nodes);
  return offerForNodes(list, owners.length > 0 ? owners : nodes);
});

/** Returns the needed machines. It is cached, because the totals and the cost of each component all need it. */
export const neededMachines = rememberedPair((orders: readonly Order[], cluster: Cluster) => [
  ...keptMachines(cluster, orders),
  ...machinesToAdd(cluster, orders),
]);

/**
 * Returns the existing machines that the needed nodes run on. If fewer nodes are needed than exist, it prefers the
 * nodes on machines that are needed anyway.
 */
function keptMachines(cluster: Cluster, orders: readonly Order[]): Machines[] {
  const nodesByMachine = groupBy(cluster.instances.filter(componentOf), machineOf);
  const machinesOfUnsizedNodes = cluster.instances
    .filter((node) => componentOf(node) === undefined)
    .map(machineOf);
  const neededNames = new Set(machinesOfUnsizedNodes.filter((machine) => nodesByMachine.has(machine)));
  // Choose the companions' machines first, because they are needed anyway. The database nodes on those machines are
  // then preferred.
  const rank = ({ component }: Order) => Number(!isCompanion(component));
  for (const { component, count } of orders.toSorted((a, b) => rank(a) - rank(b))) {
    const nodes = instancesOf(cluster, component).map((node) => {
      const machine = machineOf(node);
      return {
        id: node.id,
        machine,
        isChosen: neededNames.has(machine),
        nodesOnMachine: nodesByMachine.get(machine)?.length ?? 0,
      };
    });
    // Prefer the machines that are already chosen, and then those that run the most nodes.
    nodes.sort(
      (a, b) =>
        Number(b.isChosen) - Number(a.isChosen) ||
        b.nodesOnMachine - a.nodesOnMachine ||
        (a.id < b.id ? -1 : 1),
    );
    for (const { machine } of nodes.slice(0, count.mid)) neededNames.add(machine);
  }
  return [...neededNames].map((machine) =>
    machineRunning(ownersOf(nodesByMachine.get(machine) ?? []), orders),
  );
}

/** Returns the nodes that a machine is bought for. Companions count only if the machine runs no database node. */
export function ownersOf<AnyNode extends Pick<Instance, 'role' | 'tiflashMode'>>(
  nodes: readonly AnyNode[],
): AnyNode[] {
  const sizedNodes = nodes.filter((node) => componentOf(node) !== undefined);
  const databaseNodes = sizedNodes.filter(({ role }) => !isCompanion(role));
  return databaseNodes.length > 0 ? databaseNodes : sizedNodes;
}

/** Returns the machine that runs these nodes. Hardware that no file states is taken from the nodes' orders. */
export function machineRunning(nodes: readonly Instance[], orders: readonly Sized[]): Machines {
  const runs = [...new Set(nodes.flatMap((node) => componentOf(node) ?? []))];
  const orderedHardwareOf = (node: Instance) =>
    orders.find(({ component }) => component === componentOf(node))?.each;
  const machineTotal = (resourceKey: 'cpuCores' | 'memoryBytes', hardwareKey: 'cores' | 'memoryBytes') => {
    const stated = nodes.map((node) => node.resources[resourceKey]);
    // A value from the plan is that of the whole machine, so it is taken once. A topology or manifest states each
    // process's part, so those values are added up.
    const planned = stated.flatMap((one) => (one?.origin === 'plan' ? [one.value] : []));
    if (planned.length > 0) return Math.max(...planned);
    return nodes.reduce(
      (sum, node, index) => sum + (stated[index]?.value ?? orderedHardwareOf(node)?.[hardwareKey] ?? 0),
      0,
    );
  };
  const stores = nodes.filter(({ role }) => role === 'tikv' || role === 'tiflash');
  // The disks of all stores are added up. On a machine without a store, one disk is counted if some node keeps data.
  const nodesWithDisk =
    stores.length > 0
      ? stores
      : nodes.filter(({ role }) => ['pd', 'ticdc', 'monitoring'].includes(role)).slice(0, 1);
  return {
    count: 1,
    runs,
    offer: (list: PriceList) => machineOffer(nodes, list),
    cores: machineTotal('cpuCores', 'cores'),
    memoryBytes: machineTotal('memoryBytes', 'memoryBytes'),
    diskBytes: sum(
      nodesWithDisk.map((node) => node.resources.diskBytes?.value ?? orderedHardwareOf(node)?.diskBytes ?? 0),
    ),
  };
}

/** Returns the machines that the orders add. `add` lists an order's new nodes, and `each` is the hardware of one node. */
export function machinesToAdd(cluster: Cluster, orders: readonly Order[]): Machines[] {
  return orders.flatMap(({ component, add, each }) =>
    add.map(({ count, machines, like }) => {
      const nodesPerMachine = count / machines;
      return {
        count: machines,
        runs: [component],
        offer: (list, plan) => {
          // A new machine is priced like the one that it copies, so that the bill rises by the promised amount.
          const template = instancesOf(cluster, component).find(({ id }) => id === like);
          const nodes = template && nodesOnMachines(cluster).get(machineOf(template));
          return nodes
            ? offerForNodes(
                list,
                nodes.filter((node) => componentOf(node) === component),
              )
            : offerForFirst(list, plan, roleOf(component), each);
        },
        cores: nodesPerMachine * each.cores,
        memoryBytes: nodesPerMachine * each.memoryBytes,
        diskBytes: nodesPerMachine * each.diskBytes,
      };
    }),
  );
}

/** Returns the listed machines that run nothing that sizing counts, such as a machine with only Grafana. */
export function unsizedMachines(instances: readonly Instance[]): Machines[] {
  return [...groupBy(instances, machineOf).values()]
    .filter((nodes) => nodes.every((node) => componentOf(node) === undefined))
    .map((nodes) => machineRunning(nodes, []));
}
