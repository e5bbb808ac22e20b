/** Decides whether a cluster has enough nodes when some are *out of service*: down, or being removed. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { fleetInService } from '../../../model/capacity/in-service';
import { lacksNodes } from '../../../model/capacity/judge';
import { absentNodes, outOfService } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import { zonesOf } from '../../../model/description/failures/zones';
import { withoutGuessedDisks } from '../../../model/disks/account/stated-disks';
import type { OutcomeStatus } from '../../../model/results/outcome';
import { deadlineName, dueText } from '../../../model/results/size/dates';
import type { Need, OutOfService } from '../../../model/results/size-result';
import { type Check, trouble } from '../../../model/results/verdict';
import { componentOf, countedName } from '../../../model/sizing/components';
import type { Demand } from '../../../model/sizing/demand';
import { firstTimeOf, timeFields } from '../../../model/sizing/forecast/deadline';

const messages = {
  now: {
    ...tr('Bring back or replace {nodes} now: those in service are too few'),
    short: tr('Bring back or replace {nodes} now'),
  },
  later: tr('Bring back or replace {nodes} {due}'),
  downUntil: {
    ...tr('Bring back {nodes} now: the others last until {when}'),
    short: tr('Bring back {nodes} now'),
  },
  enoughWithoutThem: tr('The nodes in service are enough. Down: {nodes}'),
  down: tr('Down: {nodes}'),
  nodes: tr('{count} {name}'),
  nodesIn: tr('{count} {name} in {zones}'),
};

/** The fields of an order that this file reads. `because` is the reason for the count, or null if the load is unknown. */
type CountedOrder = Pick<Need, 'component' | 'present' | 'count' | 'because' | 'outOfService'>;

/**
 * Returns the order with `outOfService` set, if some nodes of the component are out of service. That field has the
 * number of these nodes, how many of them are down, and the first month in which the remaining nodes are too few.
 */
export function withOutOfService<Order extends CountedOrder>(
  order: Order,
  described: Description,
  demand: Demand,
  horizon: number,
): Order {
  const { component, present } = order;
  const absent = outOfService(described).filter((node) => componentOf(node) === component);
  const [count, down] = [
    absent.length,
    absent.filter((node) => absentNodes(described).silent.has(node)).length,
  ];
  if (count === 0) return order;
  // Without a load, the needed count is just today's. Stores that are being removed fall short of it on purpose.
  const minCount = component === 'tikv' ? described.view.config.replication.maxReplicas : 1;
  if (order.because === null && down === 0 && present - count >= minCount)
    return { ...order, outOfService: { count, down, month: null } };
  // `lacksNodes` does not cover PD, which is sized by its quorum, so PD's count is compared directly.
  const lacksNodesIn = (month: number) =>
    component === 'pd'
      ? present - count < order.count.mid
      : lacksNodes(fleetInService(described), withoutGuessedDisks(demand), { month, end: 'mid' }, [
          component,
        ]);
  const zones = zonesOf(described, absent);
  const first = firstTimeOf(lacksNodesIn, demand.forecast, horizon, 0);
  return {
    ...order,
    outOfService: {
      count,
      down,
      ...timeFields(first),
      ...(first && zones.length > 0 && { zones }),
    },
  };
}

/**
 * Returns the mark for the verdict, the table and the lens. `month` is the first month in which the nodes in service
 * are too few, or null if they stay enough. A store that is being removed causes no warning by itself.
 */
export function serviceStatus({ down, month }: OutOfService): Exclude<OutcomeStatus, 'unknown'> {
  if (month === 0) return 'failed';
  return month !== null || down > 0 ? 'warning' : 'ok';
}

/**
 * Returns the nodes that must come back first, and by when. Undefined if the nodes in service are enough until the
 * horizon.
 */
export function dueReplacement(
  orders: readonly CountedOrder[],
  today: string | undefined,
): { month: number; sentence: Message } | undefined {
  const month = Math.min(...orders.flatMap((order) => order.outOfService?.month ?? []));
  const due = orders.filter((order) => order.outOfService?.month === month);
  if (due.length === 0) return undefined;
  const daysLeft = Math.min(...due.map((order) => order.outOfService?.daysLeft ?? 0));
  const args = { nodes: nodesText(due), when: deadlineName(daysLeft, today), due: dueText(daysLeft, today) };
  // Say that the remaining nodes are too few only if the load is known.
  const now = due.every(({ because }) => because !== null) ? messages.now : messages.now.short;
  const later = due.every(({ outOfService: absent }) => absent?.down === absent?.count)
    ? messages.downUntil
    : messages.later;
  return { month, sentence: message(month === 0 ? now : later, args) };
}

/** Returns the verdict's condition about nodes that are out of service, or none if they cause no warning or failure. */
export function stateChecks(orders: readonly CountedOrder[], today: string | undefined): Check[] {
  const ordersWithStatus = (status: OutcomeStatus) =>
    orders.filter((order) => order.outOfService && serviceStatus(order.outOfService) === status);
  const [failed, warned] = [ordersWithStatus('failed'), ordersWithStatus('warning')];
  if (failed.length + warned.length === 0) return [];
  // Say that the remaining nodes are enough only if the load is known.
  const template = warned.every(({ because }) => because !== null)
    ? messages.enoughWithoutThem
    : messages.down;
  const sentence = dueReplacement(orders, today)?.sentence ?? message(template, { nodes: nodesText(warned) });
  return [{ what: 'states', trouble: trouble(failed.length > 0 ? 'failed' : 'warning', sentence) }];
}

function nodesText(orders: readonly CountedOrder[]): Message {
  const texts = orders.map(({ component, outOfService: absent }) => {
    const { count = 0, zones } = absent ?? {};
    const args = { count, name: countedName(component, count) };
    return zones
      ? message(messages.nodesIn, { ...args, zones: listOf(zones) })
      : message(messages.nodes, args);
  });
  return listOf(texts);
}
