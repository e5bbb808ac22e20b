/** Decides whether the nodes in service are enough without the nodes that are down or leaving. */

import { fewest } from '../../../base/collections/fewest';
import { type Message, message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { fleetInService } from '../../../model/capacity/in-service';
import { lacksNodes } from '../../../model/capacity/judge';
import { onStatedDisks } from '../../../model/capacity/stated-disks';
import { absentNodes, outOfService } from '../../../model/description/absent-nodes';
import type { Description } from '../../../model/description/describe';
import type { OutcomeStatus } from '../../../model/results/outcome';
import type { Need, OutOfService } from '../../../model/results/size-result';
import { type Check, trouble } from '../../../model/results/verdict';
import { componentNames, componentOf } from '../../../model/sizing/components';
import type { Demand } from '../../../model/sizing/demand';
import { monthName } from '../dates';

const messages = {
  now: {
    ...tr('Bring back or replace {nodes} now: those in service are too few'),
    short: tr('Bring back or replace {nodes} now'),
  },
  later: tr('Bring back or replace {nodes} by {when}'),
  spare: tr('The nodes in service are enough. Down: {nodes}'),
  down: tr('Down: {nodes}'),
  nodes: tr('{count} {name}'),
};

type Counted = Pick<Need, 'component' | 'present' | 'count' | 'because' | 'outOfService'>;

/** Returns the order with `outOfService` set, if the component has nodes that are out of service. */
export function withOutOfService<Order extends Counted>(
  order: Order,
  cluster: Description,
  demand: Demand,
  horizon: number,
): Order {
  const { component, present } = order;
  const out = outOfService(cluster).filter((node) => componentOf(node) === component);
  const [count, down] = [out.length, out.filter((node) => absentNodes(cluster).silent.has(node)).length];
  if (count === 0) return order;
  // The capacity model counts neither PD, which is sized by its quorum, nor monitoring, which takes no load.
  const lacks = (month: number) =>
    component === 'pd'
      ? present - count < order.count.mid
      : lacksNodes(fleetInService(cluster), onStatedDisks(demand), { month, end: 'mid' }, [component]);
  return { ...order, outOfService: { count, down, month: fewest(lacks, 0, horizon) ?? null } };
}

/** Returns the mark for the verdict, the table and the lens. A leaving store is fine if the other stores are enough. */
export function serviceStatus({ down, month }: OutOfService): Exclude<OutcomeStatus, 'unknown'> {
  if (month === 0) return 'failed';
  return month !== null || down > 0 ? 'warning' : 'ok';
}

/** Returns the nodes that must come back first, and by when. Undefined if the others are enough until the horizon. */
export function replacement(orders: readonly Counted[]): { month: number; sentence: Message } | undefined {
  const month = Math.min(...orders.flatMap((order) => order.outOfService?.month ?? []));
  const due = orders.filter((order) => order.outOfService?.month === month);
  if (due.length === 0) return undefined;
  const args = { nodes: nodesText(due), when: monthName({ month, date: null }) };
  return { month, sentence: message(month === 0 ? messages.now : messages.later, args) };
}

/** Returns the condition `states`, if nodes that are out of service cause a warning or a failure. */
export function stateChecks(orders: readonly Counted[]): Check[] {
  const having = (status: OutcomeStatus) =>
    orders.filter((order) => order.outOfService && serviceStatus(order.outOfService) === status);
  const [failed, warned] = [having('failed'), having('warning')];
  if (failed.length + warned.length === 0) return [];
  const template = warned.every(({ because }) => because !== null) ? messages.spare : messages.down;
  const sentence = replacement(orders)?.sentence ?? message(template, { nodes: nodesText(warned) });
  return [{ what: 'states', trouble: trouble(failed.length > 0 ? 'failed' : 'warning', sentence) }];
}

function nodesText(orders: readonly Counted[]): Message {
  const texts = orders.map(({ component, outOfService: { count } = { count: 0 } }) =>
    message(messages.nodes, { count, name: componentNames[component] }),
  );
  return listOf(texts);
}
