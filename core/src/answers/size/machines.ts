/** The machines under the nodes that are needed: shared ones count once, and cost what they run. */

import { groupBy } from '../../base/collections/maps';
import { isCompanion } from '../../base/facts/hardware';
import { exactly } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';
import type { Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Component, NodeMachine } from '../../model/results/size-result';
import { sources } from '../../model/sizing/assumptions';
import { componentOf, roleOf } from '../../model/sizing/components';
import type { Subject } from '../../model/sizing/subject';
import type { Order } from './order';

/** Machines that are alike. */
interface Machines extends NodeMachine {
  readonly count: number;
  readonly runs: readonly Component[];
}

/** What all machines together have, and their price where the plan has one for each. */
export function machineInputs({ cluster, plan }: Subject, needs: readonly Order[]): [string, GivenValue][] {
  const machines = [
    ...present(cluster.instances, needs),
    ...missing(needs),
    ...otherMachines(cluster.instances),
  ];
  const sum = (of: (one: Machines) => number) =>
    machines.reduce((total, one) => total + one.count * of(one), 0);
  const given = (value: number, what: string): GivenValue => ({
    value: exactly(value),
    source: sources.machines,
    from: what === '' ? [] : ['tikv', 'tidb', 'pd', 'tiflash'].map((role) => `${role}_${what}`),
  });
  const prices = machines.map((one) => priceOf(one, plan, needs));
  const isPriced = prices.length > 0 && prices.every((price) => price !== undefined);
  return [
    [
      'machine_cores',
      given(
        sum(({ cores }) => cores),
        'cores',
      ),
    ],
    [
      'machine_memories',
      given(
        sum(({ memoryBytes }) => memoryBytes),
        'memory',
      ),
    ],
    [
      'machine_disks',
      given(
        sum(({ diskBytes }) => diskBytes),
        'disk',
      ),
    ],
    ...(isPriced
      ? [
          [
            'machine_price',
            given(
              prices.reduce((total, price) => total + price, 0),
              '',
            ),
          ] as [string, GivenValue],
        ]
      : []),
  ];
}

export const hoursOfMonth = 730;

/** USD a month for the machines of a component. A shared one counts for its most expensive. Null without prices. */
export function costOf(
  component: Component,
  { cluster, plan }: Subject,
  needs: readonly Order[],
): number | null {
  const alone = (one: Component) => priceOf({ count: 1, runs: [one] }, plan, needs) ?? 0;
  const payer = ({ runs }: Machines) =>
    needs
      .map((need) => need.component)
      .filter((one) => runs.includes(one))
      .sort((a, b) => alone(b) - alone(a))[0];
  const prices = [...present(cluster.instances, needs), ...missing(needs)]
    .filter((machines) => payer(machines) === component)
    .map((machines) => priceOf(machines, plan, needs));
  const isPriced = plan?.prices.nodes.has('node') || plan?.prices.nodes.has(roleOf(component));
  if (!plan?.prices.nodes.size || prices.includes(undefined) || (isCompanion(component) && !isPriced))
    return null;
  return prices.reduce<number>((total, price = 0) => total + price * hoursOfMonth, 0);
}

/** Nodes stay where others are needed anyway; what is spare is left out. */
function present(instances: readonly Instance[], needs: readonly Order[]): Machines[] {
  const onMachine = new Map<string, Instance[]>();
  for (const node of instances) {
    if (componentOf(node) === undefined) continue;
    const machine = machineOf(node);
    onMachine.set(machine, [...(onMachine.get(machine) ?? []), node]);
  }
  const others = instances.filter((node) => componentOf(node) === undefined).map(machineOf);
  const chosen = new Set(others.filter((machine) => onMachine.has(machine)));
  // The machine of a companion is needed anyway, so the database's nodes on it stay first.
  const rank = ({ component }: Order) => Number(!isCompanion(component));
  for (const { component, count } of needs.toSorted((a, b) => rank(a) - rank(b))) {
    const sharers = (node: Instance) => onMachine.get(machineOf(node))?.length ?? 0;
    const nodes = instances
      .filter((node) => componentOf(node) === component)
      .sort((a, b) => sharers(b) - sharers(a) || (a.id < b.id ? -1 : 1));
    const order = [true, false].flatMap((isChosen) =>
      nodes.filter((node) => chosen.has(machineOf(node)) === isChosen),
    );
    for (const node of order.slice(0, count.mid)) chosen.add(machineOf(node));
  }
  return [...chosen].map((machine) => machineUnder(ownersOf(onMachine.get(machine) ?? []), needs));
}

/** The nodes that a machine is bought for. Companions on a machine of the database are its guests. */
export function ownersOf<One extends Pick<Instance, 'role' | 'tiflashMode'>>(nodes: readonly One[]): One[] {
  const counted = nodes.filter((node) => componentOf(node) !== undefined);
  const ofDatabase = counted.filter(({ role }) => !isCompanion(role));
  return ofDatabase.length > 0 ? ofDatabase : counted;
}

function machineUnder(nodes: readonly Instance[], needs: readonly Order[]): Machines {
  const runs = [...new Set(nodes.flatMap((node) => componentOf(node) ?? []))];
  const eachOf = (node: Instance) => needs.find(({ component }) => component === componentOf(node))?.each;
  const whole = (what: 'cpuCores' | 'memoryBytes', name: 'cores' | 'memoryBytes') => {
    const stated = nodes.map((node) => node.resources[what]);
    // The plan tells the machine, a file what each process may take of it.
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
    diskBytes: disks.reduce(
      (sum, node) => sum + (node.resources.diskBytes?.value ?? eachOf(node)?.diskBytes ?? 0),
      0,
    ),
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

/** The machines that run only what is not sized, such as Grafana. They count as the topology has them. */
function otherMachines(instances: readonly Instance[]): Machines[] {
  return [...groupBy(instances, machineOf).values()]
    .filter((nodes) => nodes.every((node) => componentOf(node) === undefined))
    .map((nodes) => machineUnder(nodes, []));
}

/** How many machines cost nothing in the total, because they run no part of the database and the plan has no price for them. */
export function unpricedMachines({ cluster, plan }: Subject): number {
  const isPriced = (key: string) => plan?.prices.nodes.has(key) === true;
  if (isPriced('node')) return 0;
  return [...groupBy(cluster.instances, machineOf).values()].filter((nodes) =>
    ownersOf(nodes).every(({ role }) => isCompanion(role) && !isPriced(role)),
  ).length;
}

/** Of all that are alike, USD an hour on average over the day. */
function priceOf(
  { count, runs }: Pick<Machines, 'count' | 'runs'>,
  plan: Plan | undefined,
  needs: readonly Order[],
): number | undefined {
  if (runs.length === 0) return count * (plan?.prices.nodes.get('node')?.value.mid ?? 0);
  const prices = runs.map((component) => {
    const price = plan?.prices.nodes.get(roleOf(component)) ?? plan?.prices.nodes.get('node');
    if (price === undefined) return isCompanion(component) ? 0 : undefined;
    return price.value.mid * (component === 'tiflash-compute' ? dutyOf(plan, needs) : 1);
  });
  // A machine that runs several components is the dearest of theirs.
  return prices.every((price) => price !== undefined) ? count * Math.max(0, ...prices) : undefined;
}

const hoursOfDay = 24;

/** The part of the day for which a Compute Node runs, the mean over all that are needed. */
function dutyOf(plan: Plan | undefined, needs: readonly Order[]): number {
  const nodes = needs.find(({ component }) => component === 'tiflash-compute')?.count.mid ?? 0;
  if (plan === undefined || plan.computeNodes.length === 0 || nodes === 0) return 1;
  return scheduledNodes(plan) / nodes;
}

/** The Compute Nodes that the plan's schedule runs, the mean over the day. */
export function scheduledNodes({ computeNodes }: Plan): number {
  const nodeHours = computeNodes.reduce((sum, { from, to, replicas }) => {
    const hours = to > from ? to - from : to - from + hoursOfDay;
    return sum + hours * replicas;
  }, 0);
  return nodeHours / hoursOfDay;
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}
