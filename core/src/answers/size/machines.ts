/** Totals and prices the machines of the listed or needed nodes. A shared machine counts once. */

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
import { value } from '../../model/sizing/given';
import type { Subject } from '../../model/sizing/subject';
import type { Order } from './order';

/** A group of equal machines. */
interface Machines extends NodeMachine {
  readonly count: number;
  readonly runs: readonly Component[];
}

/** Returns the total resources of all machines, and their total price if the plan has a price for each. */
export function machineInputs({ cluster, plan }: Subject, needs: readonly Order[]): [string, GivenValue][] {
  const machines = [...neededMachines(needs, cluster), ...otherMachines(cluster.instances)];
  const total = (key: keyof NodeMachine, formula: string): GivenValue => ({
    ...value(sum(machines.map((one) => one.count * one[key])), sources.machines),
    from: ['tikv', 'tidb', 'pd', 'tiflash'].map((role) => `${role}_${formula}`),
  });
  const inputs: [string, GivenValue][] = [
    ['machine_cores', total('cores', 'cores')],
    ['machine_memories', total('memoryBytes', 'memory')],
    ['machine_disks', total('diskBytes', 'disk')],
  ];
  const price =
    machines.length === 0 ? undefined : totalPrice(machines, hourlyPrices(plan, computeNodesOf(needs)));
  return price === undefined ? inputs : [...inputs, ['machine_price', value(price, sources.machines)]];
}

export const hoursOfMonth = 730;

/** Returns the monthly cost of the machines that a component needs. Null without prices. */
export function costOf(
  component: Component,
  { cluster, plan }: Subject,
  needs: readonly Order[],
): number | null {
  const isPriced = plan?.prices.nodes.has('node') || plan?.prices.nodes.has(roleOf(component));
  if (!plan?.prices.nodes.size || (isCompanion(component) && !isPriced)) return null;
  const machines = neededMachines(needs, cluster);
  const costs = costsOf(
    machines,
    needs.map((need) => need.component),
    hourlyPrices(plan, computeNodesOf(needs)),
  );
  return costs.has(component) ? (costs.get(component) ?? null) : 0;
}

/** Returns the monthly price of each node that an order adds, or undefined if the plan has no price for it. */
export function newNodePrice(need: Order, { plan }: Subject): number | undefined {
  if (!plan?.prices.nodes.size) return undefined;
  // The schedule sets how many Compute Nodes run, so adding more costs nothing.
  if (need.component === 'tiflash-compute' && plan.computeNodes.length > 0) return 0;
  const hourly = totalPrice(missing([need]), hourlyPrices(plan, 0));
  return hourly && (hourly * hoursOfMonth) / sum(need.add.map(({ count }) => count));
}

type HourlyPrice = (payer: Payer) => number | undefined;

type Payer = Component | 'other';

/** Returns the monthly cost of the listed machines, by the component that pays. Undefined if a machine has no price. */
export function listedCosts(
  { cluster, plan }: Subject,
  prices?: HourlyPrice,
): Map<Payer, number> | undefined {
  if (prices === undefined && !plan?.prices.nodes.size) return undefined;
  const machines = [...groupBy(cluster.instances, machineOf).values()].map((nodes) => ({
    count: 1,
    runs: ownersOf(nodes).flatMap((node) => componentOf(node) ?? []),
  }));
  const listed = payers.filter((component) => instancesOf(cluster, component).length > 0);
  const costs = costsOf(
    machines,
    listed,
    prices ?? hourlyPrices(plan, instancesOf(cluster, 'tiflash-compute').length),
  );
  if ([...costs.values()].includes(undefined)) return undefined;
  // A companion on a machine of the database has no line of its own.
  const lines: Payer[] = listed.filter((one) => costs.has(one) || !isCompanion(one));
  return new Map(
    [...lines, ...(costs.get('other') ? (['other'] as const) : [])].map((one) => [one, costs.get(one) ?? 0]),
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

/** Returns the monthly costs by payer. A shared machine is billed to its dearest component; `order` breaks ties. */
function costsOf(
  machines: readonly Pick<Machines, 'count' | 'runs'>[],
  order: readonly Component[],
  prices: HourlyPrice,
): Map<Payer, number | undefined> {
  const dearest = order.toSorted((a, b) => (prices(b) ?? 0) - (prices(a) ?? 0));
  const byPayer = groupBy(
    machines,
    ({ runs }): Payer => dearest.find((one) => runs.includes(one)) ?? 'other',
  );
  return new Map(
    [...byPayer].map(([payer, own]) => {
      const hourly = totalPrice(own, prices);
      return [payer, hourly && hourly * hoursOfMonth];
    }),
  );
}

/** Returns the needed machines. It is cached, because the totals and the cost of each component all need it. */
const neededMachines = rememberedPair((needs: readonly Order[], cluster: Cluster) => [
  ...present(cluster, needs),
  ...missing(needs),
]);

/** Returns the existing machines of the needed nodes. Machines that are needed anyway are kept first, and spares dropped. */
function present(cluster: Cluster, needs: readonly Order[]): Machines[] {
  const onMachine = groupBy(cluster.instances.filter(componentOf), machineOf);
  const others = cluster.instances.filter((node) => componentOf(node) === undefined).map(machineOf);
  const chosen = new Set(others.filter((machine) => onMachine.has(machine)));
  // A companion's machine is needed anyway, so companions go first and the database nodes on their machines are kept.
  const rank = ({ component }: Order) => Number(!isCompanion(component));
  for (const { component, count } of needs.toSorted((a, b) => rank(a) - rank(b))) {
    const nodes = instancesOf(cluster, component).map((node) => {
      const machine = machineOf(node);
      return {
        id: node.id,
        machine,
        isChosen: chosen.has(machine),
        sharers: onMachine.get(machine)?.length ?? 0,
      };
    });
    nodes.sort(
      (a, b) => Number(b.isChosen) - Number(a.isChosen) || b.sharers - a.sharers || (a.id < b.id ? -1 : 1),
    );
    for (const { machine } of nodes.slice(0, count.mid)) chosen.add(machine);
  }
  return [...chosen].map((machine) => machineUnder(ownersOf(onMachine.get(machine) ?? []), needs));
}

/** Returns the nodes that a machine is bought for. Companions count only if the machine runs no database node. */
function ownersOf<One extends Pick<Instance, 'role' | 'tiflashMode'>>(nodes: readonly One[]): One[] {
  const counted = nodes.filter((node) => componentOf(node) !== undefined);
  const ofDatabase = counted.filter(({ role }) => !isCompanion(role));
  return ofDatabase.length > 0 ? ofDatabase : counted;
}

function machineUnder(nodes: readonly Instance[], needs: readonly Order[]): Machines {
  const runs = [...new Set(nodes.flatMap((node) => componentOf(node) ?? []))];
  const eachOf = (node: Instance) => needs.find(({ component }) => component === componentOf(node))?.each;
  const whole = (what: 'cpuCores' | 'memoryBytes', name: 'cores' | 'memoryBytes') => {
    const stated = nodes.map((node) => node.resources[what]);
    // The plan states the whole machine, while a topology or manifest states each process's part.
    const planned = stated.flatMap((one) => (one?.origin === 'plan' ? [one.value] : []));
    if (planned.length > 0) return Math.max(...planned);
    return nodes.reduce((sum, node, at) => sum + (stated[at]?.value ?? eachOf(node)?.[name] ?? 0), 0);
  };
  const stores = nodes.filter(({ role }) => role === 'tikv' || role === 'tiflash');
  const disks =
    stores.length > 0
      ? stores
      : nodes.filter(({ role }) => ['pd', 'ticdc', 'monitoring'].includes(role)).slice(0, 1);
  return {
    count: 1,
    runs,
    cores: whole('cpuCores', 'cores'),
    memoryBytes: whole('memoryBytes', 'memoryBytes'),
    diskBytes: sum(disks.map((node) => node.resources.diskBytes?.value ?? eachOf(node)?.diskBytes ?? 0)),
  };
}

function missing(needs: readonly Order[]): Machines[] {
  return needs.flatMap(({ component, add, each }) =>
    add.map(({ count, machines }) => {
      const nodes = count / machines;
      return {
        count: machines,
        runs: [component],
        cores: nodes * each.cores,
        memoryBytes: nodes * each.memoryBytes,
        diskBytes: nodes * each.diskBytes,
      };
    }),
  );
}

/** Returns the machines that run only components that are not sized, such as Grafana, as the topology lists them. */
function otherMachines(instances: readonly Instance[]): Machines[] {
  return [...groupBy(instances, machineOf).values()]
    .filter((nodes) => nodes.every((node) => componentOf(node) === undefined))
    .map((nodes) => machineUnder(nodes, []));
}

/** Returns the number of machines that the total omits: they run no part of the database and have no price in the plan. */
export function unpricedMachines({ cluster, plan }: Subject): number {
  const isPriced = (key: string) => plan?.prices.nodes.has(key) === true;
  if (isPriced('node')) return 0;
  return [...groupBy(cluster.instances, machineOf).values()].filter((nodes) =>
    ownersOf(nodes).every(({ role }) => isCompanion(role) && !isPriced(role)),
  ).length;
}

/** Returns the hourly price of these machines. A machine with several components costs as much as its dearest component. */
function totalPrice(
  machines: readonly Pick<Machines, 'count' | 'runs'>[],
  prices: HourlyPrice,
): number | undefined {
  let total = 0;
  for (const { count, runs } of machines) {
    const own = runs.length === 0 ? [prices('other')] : runs.map(prices);
    if (!own.every((price) => price !== undefined)) return undefined;
    total += count * Math.max(...own);
  }
  return total;
}

/** Returns the plan's prices for a cluster with `computeNodes` Compute Nodes, which run only in the scheduled hours. */
function hourlyPrices(plan: Plan | undefined, computeNodes: number): HourlyPrice {
  const duty = plan?.computeNodes.length && computeNodes > 0 ? scheduledNodes(plan) / computeNodes : 1;
  return (payer) => {
    const price =
      (payer === 'other' ? undefined : plan?.prices.nodes.get(roleOf(payer))) ??
      plan?.prices.nodes.get('node');
    if (price === undefined) return payer === 'other' || isCompanion(payer) ? 0 : undefined;
    return price.value.mid * (payer === 'tiflash-compute' ? duty : 1);
  };
}

function computeNodesOf(needs: readonly Order[]): number {
  return needs.find(({ component }) => component === 'tiflash-compute')?.count.mid ?? 0;
}

const hoursOfDay = 24;

/** Returns the number of Compute Nodes that the plan's schedule runs, averaged over the day. */
export function scheduledNodes({ computeNodes }: Plan): number {
  const nodeHours = computeNodes.reduce((sum, { from, to, replicas }) => {
    const hours = to > from ? to - from : to - from + hoursOfDay;
    return sum + hours * replicas;
  }, 0);
  return nodeHours / hoursOfDay;
}
