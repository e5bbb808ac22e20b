/** Measures what a proposal still lacks, and what it costs with the nodes that it lacks. The search for cures compares by that. */

import { isShortage } from '../../answers/conditions/shortage';
import { poolShortageOf } from '../../answers/size/memory/pools';
import { proposedOrdersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { noCountTrouble } from '../../answers/size/out-of-reach';
import { hasUnpricedTraffic } from '../../answers/size/prices/list-notes';
import { listedCosts, newNodePrice } from '../../answers/size/prices/machines';
import { deliveriesOf, givesNodesBack } from '../../answers/size/schedule/deliveries';
import { countedOrdersOf, ordersOf } from '../../answers/size/verdict/accepted-orders';
import { relievesDisk } from '../../answers/size/verdict/disks';
import { lazyFields } from '../../base/collections/lazy-fields';
import { once } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import { monthDays } from '../../base/units/day';
import type { Upgrade } from '../../generate/what-if/remedy-steps';
import { followsHardware } from '../../input/formats/plan/plan';
import { budgetsOf } from '../../model/budgets/budgets';
import { rolesShortOfMemory } from '../../model/budgets/memory/observed';
import type { Description } from '../../model/description/describe';
import type { Component } from '../../model/results/resource';
import { roleOf } from '../../model/sizing/components';
import { addedNodes } from './attempt';
import { isOutOfProportion, monthlyShareOf } from './offered-remedies';

/** A resource of which the machines of a role have too little. */
export interface Scarcity {
  readonly role: SizedRole;
  readonly resource: Upgrade;
}

export interface CapacityShortage {
  /** The orders of the components that have too few nodes. */
  readonly orders: readonly Order[];
  /** Everything that larger machines could relieve. */
  readonly scarce: readonly Scarcity[];
  /** What every option must enlarge, because it has no other cure: the disks without data, and PD's cores. */
  readonly unavoidable: readonly Scarcity[];
  /** Counts the missing nodes, and the machines that are too small although no node is missing. */
  readonly size: number;
  /** The role of each shortage that no reasonable order of nodes ends. */
  readonly beyondNodes: readonly SizedRole[];
  /** The mean monthly cost of the machines and of the missing nodes that have a price. Undefined without prices. */
  readonly cost: number | undefined;
}

const holdsData = (component: Component) => component === 'tikv' || roleOf(component) === 'tiflash';
const scarcity = (component: Component, resource: Upgrade) => ({ role: roleOf(component), resource });

/** Returns what a cluster lacks within `horizon` months. Each field is computed when it is first read. */
export function shortfallOf(described: Description, horizon: number): CapacityShortage {
  const budgets = budgetsOf(described, horizon).flatMap(({ status, resource, components }) =>
    isShortage(status) && resource !== 's3' ? { resource, components } : [],
  );
  const ofBudgets = (some: typeof budgets) =>
    some.flatMap(({ resource, components }) => components.map((one) => scarcity(one, resource)));
  const withoutData = budgets.filter((one) => one.resource === 'disk' && !one.components.some(holdsData));
  const cores = proposedOrdersOf(described, horizon).flatMap(({ component, larger }) =>
    larger ? scarcity(component, 'cpu') : [],
  );
  // This memory is short by a measurement, or for the connections, although the budgets hold.
  const memory = [
    ...rolesShortOfMemory(described),
    ...(poolShortageOf(described, horizon) ? ['tidb' as const] : []),
  ].map((role) => scarcity(role, 'memory'));
  const counted = once(() => countedOrdersOf(described, horizon).filter(({ short }) => short !== null));
  const unrelieved = () => {
    const ordered = counted().map(({ component }) => component);
    return budgets.filter((one) => one.resource === 'memory' || !relievesDisk(ordered, one.components));
  };
  const shortfall: CapacityShortage = lazyFields<CapacityShortage>({
    orders: () => ordersOf(described, horizon).filter(({ short }) => short !== null),
    scarce: () => [
      ...counted().flatMap(scarcitiesOf),
      ...ofBudgets(budgets.filter((one) => counted().length === 0 || !withoutData.includes(one))),
      ...cores,
      ...memory,
    ],
    unavoidable: () => [...ofBudgets(withoutData), ...cores],
    size: () =>
      noCountTrouble(described, horizon) === undefined
        ? addedNodes(counted()) + unrelieved().length + cores.length + memory.length
        : Number.MAX_VALUE,
    beyondNodes: () =>
      [
        ...(shortfall.size === Number.MAX_VALUE ? shortfall.scarce : []),
        ...counted()
          .filter(({ costsQuorum, present, count }) => costsQuorum || isOutOfProportion(present, count.mid))
          .map(({ component }) => ({ role: roleOf(component) })),
        ...ofBudgets(unrelieved()),
        ...cores,
        ...memory,
      ].map(({ role }) => role),
    cost: () => costWith(described, givesNodesBack(described) ? shortfall.orders : counted(), horizon),
  });
  return shortfall;
}

function scarcitiesOf({ component, because, raisedFrom }: Order): Scarcity[] {
  return [
    ...(because === 'cpu' || because === 'memory' ? [scarcity(component, because)] : []),
    // A count is raised only to make room for a repair.
    ...(because === 'disk-space' || raisedFrom !== undefined ? [scarcity(component, 'disk')] : []),
  ];
}

function costWith(described: Description, orders: readonly Order[], horizon: number): number | undefined {
  const { subject } = described.demand;
  const lacksPrice = (order: Order) =>
    order.add.length > 0 &&
    followsHardware(subject.plan, roleOf(order.component)) &&
    newNodePrice(order, subject) === undefined;
  const listed = hasUnpricedTraffic(described) || orders.some(lacksPrice) ? undefined : listedCosts(subject);
  const paidNodes = (order: Order) =>
    givesNodesBack(described)
      ? sum(
          deliveriesOf(described, [order], horizon).map(({ more, daysLeft, lastDay }) =>
            lastDay === undefined
              ? more
              : monthlyShareOf((more * (lastDay - Math.max(0, daysLeft))) / monthDays, horizon),
          ),
        )
      : addedNodes([order]);
  return (
    listed &&
    sum([
      ...listed.values(),
      ...orders.map((order) => paidNodes(order) * (newNodePrice(order, subject) ?? 0)),
    ])
  );
}
