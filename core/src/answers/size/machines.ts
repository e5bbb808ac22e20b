/**
 * Computes the total resources and the cost of a cluster's machines, either as listed in the files or as needed by the
 * orders. A shared machine counts once.
 */

import { groupBy } from '../../base/collections/maps';
import { rememberedPair } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { companionRoles, isCompanion } from '../../base/facts/hardware';
import type { GivenValue } from '../../engines/formula/sheet';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Component, NodeMachine } from '../../model/results/size-result';
import { sources } from '../../model/sizing/assumptions';
import { componentOf, instancesOf, machineOf, roleOf } from '../../model/sizing/components';
import { givenValue } from '../../model/sizing/given';
import type { Subject } from '../../model/sizing/subject';
import type { Order } from './order';

/** A group of `count` equal machines, each of which runs the components in `runs`. */
interface Machines extends NodeMachine {
  readonly count: number;
  readonly runs: readonly Component[];
}

/** Returns the total resources of all machines, and their total price if the plan has a price for each. */
export function machineInputs({ cluster, plan }: Subject, orders: readonly Order[]): [string, GivenValue][] {
  const machines = [...neededMachines(orders, cluster), ...unsizedMachines(cluster.instances)];
  const total = (key: keyof NodeMachine, formula: string): GivenValue => ({
    ...givenValue(sum(machines.map((one) => one.count * one[key])), sources.machines),
    from: ['tikv', 'tidb', 'pd', 'tiflash'].map((role) => `${role}_${formula}`),
  });
  const inputs: [string, GivenValue][] = [
    ['machine_cores', total('cores', 'cores')],
    ['machine_memories', total('memoryBytes', 'memory')],
    ['machine_disks', total('diskBytes', 'disk')],
  ];
  const price =
    machines.length === 0 ? undefined : totalPrice(machines, hourlyPrices(plan, computeNodesOf(orders)));
  return price === undefined ? inputs : [...inputs, ['machine_price', givenValue(price, sources.machines)]];
}

export const hoursPerMonth = 730;

/** Returns the monthly cost of the machines that a component needs. Null without prices. */
export function costOf(
  component: Component,
  { cluster, plan }: Subject,
  orders: readonly Order[],
): number | null {
  const isPriced = plan?.prices.nodes.has('node') || plan?.prices.nodes.has(roleOf(component));
  if (!plan?.prices.nodes.size || (isCompanion(component) && !isPriced)) return null;
  const machines = neededMachines(orders, cluster);
  const costs = costsOf(
    machines,
    orders.map((order) => order.component),
    hourlyPrices(plan, computeNodesOf(orders)),
  );
  return costs.has(component) ? (costs.get(component) ?? null) : 0;
}

/** Returns the monthly price of each node that an order adds, or undefined if the plan has no price for it. */
export function newNodePrice(order: Order, { plan }: Subject): number | undefined {
  if (!plan?.prices.nodes.size) return undefined;
  // The plan's daily schedule (`computeNodes`) sets how many Compute Nodes run, so adding more costs nothing.
  if (order.component === 'tiflash-compute' && plan.computeNodes.length > 0) return 0;
  const hourly = totalPrice(machinesToAdd([order]), hourlyPrices(plan, 0));
  return hourly && (hourly * hoursPerMonth) / sum(order.add.map(({ count }) => count));
}

type HourlyPrice = (payer: Payer) => number | undefined;

/**
 * The component to which a machine is billed. `other` is for machines with no `Component`, such as one with only
 * Grafana.
 */
type Payer = Component | 'other';

/** Returns the monthly cost of the machines that the files list, by payer. Undefined if a machine has no price. */
export function listedCosts(
  { cluster, plan }: Subject,
  prices?: HourlyPrice,
): Map<Payer, number> | undefined {
  if (prices === undefined && !plan?.prices.nodes.size) return undefined;
  const machines = [...groupBy(cluster.instances, machineOf).values()].map((nodes) => ({
    count: 1,
    runs: ownersOf(nodes).flatMap((node) => componentOf(node) ?? []),
  }));
  const listedComponents = payers.filter((component) => instancesOf(cluster, component).length > 0);
  const costs = costsOf(
    machines,
    listedComponents,
    prices ?? hourlyPrices(plan, instancesOf(cluster, 'tiflash-compute').length),
  );
  if ([...costs.values()].includes(undefined)) return undefined;
  // A companion that shares its machine with the database gets no entry, and so no line in the bill.
  const billedPayers: Payer[] = listedComponents.filter((one) => costs.has(one) || !isCompanion(one));
  return new Map(
    [...billedPayers, ...(costs.get('other') ? (['other'] as const) : [])].map((one) => [
      one,
      costs.get(one) ?? 0,
    ]),
  );
}

/** The components in the order in which a bill lists them. */
const payers: readonly Component[] = [
  'tikv',
  'tidb',
  'pd',
  'tiflash',
  'tiflash-write',
  'tiflash-compute',
  ...companionRoles,
];

/**
 * Returns the monthly costs by payer. A shared machine is billed to its most expensive component, or in a tie to the
 * one that comes first in `components`.
 */
function costsOf(
  machines: readonly Pick<Machines, 'count' | 'runs'>[],
  components: readonly Component[],
  prices: HourlyPrice,
): Map<Payer, number | undefined> {
  const byPriceDescending = components.toSorted((a, b) => (prices(b) ?? 0) - (prices(a) ?? 0));
  const byPayer = groupBy(
    machines,
    ({ runs }): Payer => byPriceDescending.find((one) => runs.includes(one)) ?? 'other',
  );
  return new Map(
    [...byPayer].map(([payer, payerMachines]) => {
      const hourly = totalPrice(payerMachines, prices);
      return [payer, hourly && hourly * hoursPerMonth];
    }),
  );
}

/** Returns the needed machines. It is cached, because the totals and the cost of each component all need it. */
const neededMachines = rememberedPair((orders: readonly Order[], cluster: Cluster) => [
  ...keptMachines(cluster, orders),
  ...machinesToAdd(orders),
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
function ownersOf<AnyNode extends Pick<Instance, 'role' | 'tiflashMode'>>(
  nodes: readonly AnyNode[],
): AnyNode[] {
  const sizedNodes = nodes.filter((node) => componentOf(node) !== undefined);
  const databaseNodes = sizedNodes.filter(({ role }) => !isCompanion(role));
  return databaseNodes.length > 0 ? databaseNodes : sizedNodes;
}

/** Returns the machine that runs these nodes. Hardware that no file states is taken from the nodes' orders. */
function machineRunning(nodes: readonly Instance[], orders: readonly Order[]): Machines {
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
    cores: machineTotal('cpuCores', 'cores'),
    memoryBytes: machineTotal('memoryBytes', 'memoryBytes'),
    diskBytes: sum(
      nodesWithDisk.map((node) => node.resources.diskBytes?.value ?? orderedHardwareOf(node)?.diskBytes ?? 0),
    ),
  };
}

/** Returns the machines that the orders add. `add` lists an order's new nodes, and `each` is the hardware of one node. */
function machinesToAdd(orders: readonly Order[]): Machines[] {
  return orders.flatMap(({ component, add, each }) =>
    add.map(({ count, machines }) => {
      const nodesPerMachine = count / machines;
      return {
        count: machines,
        runs: [component],
        cores: nodesPerMachine * each.cores,
        memoryBytes: nodesPerMachine * each.memoryBytes,
        diskBytes: nodesPerMachine * each.diskBytes,
      };
    }),
  );
}

/** Returns the listed machines that run nothing that sizing counts, such as a machine with only Grafana. */
function unsizedMachines(instances: readonly Instance[]): Machines[] {
  return [...groupBy(instances, machineOf).values()]
    .filter((nodes) => nodes.every((node) => componentOf(node) === undefined))
    .map((nodes) => machineRunning(nodes, []));
}

/** Returns the number of machines that the total omits: they run no part of the database and have no price in the plan. */
export function unpricedMachineCount({ cluster, plan }: Subject): number {
  const isPriced = (key: string) => plan?.prices.nodes.has(key) === true;
  if (isPriced('node')) return 0;
  return [...groupBy(cluster.instances, machineOf).values()].filter((nodes) =>
    ownersOf(nodes).every(({ role }) => isCompanion(role) && !isPriced(role)),
  ).length;
}

/** Returns the hourly price of these machines. A shared machine has the price of its most expensive component. */
function totalPrice(
  machines: readonly Pick<Machines, 'count' | 'runs'>[],
  prices: HourlyPrice,
): number | undefined {
  let total = 0;
  for (const { count, runs } of machines) {
    const componentPrices = runs.length === 0 ? [prices('other')] : runs.map(prices);
    if (!componentPrices.every((price) => price !== undefined)) return undefined;
    total += count * Math.max(...componentPrices);
  }
  return total;
}

/**
 * Returns the plan's prices for a cluster with this many Compute Nodes. A Compute Node is paid for only while the
 * plan's schedule runs it.
 */
function hourlyPrices(plan: Plan | undefined, computeNodeCount: number): HourlyPrice {
  const runningFraction =
    plan?.computeNodes.length && computeNodeCount > 0 ? scheduledNodes(plan) / computeNodeCount : 1;
  return (payer) => {
    const price =
      (payer === 'other' ? undefined : plan?.prices.nodes.get(roleOf(payer))) ??
      plan?.prices.nodes.get('node');
    if (price === undefined) return payer === 'other' || isCompanion(payer) ? 0 : undefined;
    return price.value.mid * (payer === 'tiflash-compute' ? runningFraction : 1);
  };
}

function computeNodesOf(orders: readonly Order[]): number {
  return orders.find(({ component }) => component === 'tiflash-compute')?.count.mid ?? 0;
}

const hoursPerDay = 24;

/** Returns the number of Compute Nodes that the plan's schedule runs, averaged over the day. */
export function scheduledNodes({ computeNodes }: Plan): number {
  const nodeHours = computeNodes.reduce((sum, { from, to, replicas }) => {
    const hours = to > from ? to - from : to - from + hoursPerDay;
    return sum + hours * replicas;
  }, 0);
  return nodeHours / hoursPerDay;
}
