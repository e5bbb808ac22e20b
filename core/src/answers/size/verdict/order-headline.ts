/** Builds the headline of the `size` command if nodes must be added. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, message, type Template, tr, withoutRepeats } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import { dueText } from '../../../model/results/size/dates';
import type { Deadline } from '../../../model/results/size/deadline';
import { countedName } from '../../../model/sizing/components';
import { decidingLossOf, firstReasonOf, lacksRepairRoom, type Order } from '../order';
import type { Step } from '../schedule/steps';

const messages = {
  now: tr('Add {nodes} now'),
  later: tr('Add {nodes} {due}'),
  orderNow: tr('Order {nodes} now'),
  orderLater: tr('Order {nodes} {due}'),
  rulesFirst: tr('Change the placement rules before you add TiKV'),
  because: tr('{order}: {reason}'),
  bare: { ...tr('{order}'), short: tr('{order}') },
  limited: tr('limited by {reasons}'),
  refusing: tr('TiKV’s disks are so full that it refuses writes'),
  repair: tr('no disk space to repair a lost {lost}'),
  or: tr('{nodes} or {instead}'),
  named: tr('{more} {name}'),
  total: tr('{more} {name} ({total} in all)'),
  redundancy: tr('redundancy'),
  formula: tr('the plan file’s formula'),
};

/** Converts each order into one step that adds all its nodes when the present ones end. The earliest step comes first. */
export function wholeSteps(orders: readonly Order[]): Step[] {
  return orders
    .flatMap(({ component, present, count: { mid }, short }) => {
      if (short === null) return [];
      const { month, daysLeft, daysToOrder } = short;
      return { component, month, daysLeft, daysToOrder, more: mid - present, count: mid };
    })
    .sort((a, b) => a.daysLeft - b.daysLeft);
}

/** Returns the first order, such as `Add 3 TiKV before May 2027`. With a lead time, it names the day to order. */
export function orderText(
  nodes: Message,
  { daysLeft, daysToOrder }: Deadline,
  today: string | undefined,
): Message {
  const [now, later] =
    daysToOrder < daysLeft ? [messages.orderNow, messages.orderLater] : [messages.now, messages.later];
  return message(daysToOrder <= 0 ? now : later, { nodes, due: dueText(daysToOrder, today) });
}

/** Returns the steps that are ordered first: those that are due now, or else on the earliest day. A component has one at most. */
function dueSteps(steps: readonly Step[]): Step[] {
  const firstDay = Math.max(0, steps[0]?.daysToOrder ?? 0);
  const due = steps.filter(({ daysToOrder }) => daysToOrder <= firstDay);
  return [...groupBy(due, ({ component }) => component).values()].map((own) => ({
    ...own[0],
    more: sum(own.map(({ more }) => more)),
    count: Math.max(...own.map(({ count }) => count)),
  }));
}

/**
 * Returns alternative headlines for the first of the `steps`, longest first. They give a reason only if all its orders
 * have the same one. `instead` names a remedy that is offered beside the nodes.
 */
export function orderHeadlines(
  allOrders: readonly Order[],
  steps: readonly Step[],
  today: string | undefined,
  instead?: Message,
): Message[] {
  const [first] = steps;
  if (first === undefined) return [];
  const due = dueSteps(steps);
  const stepOf = ({ component }: Order) => due.find((step) => step.component === component);
  const orders = allOrders.filter(stepOf);
  const blocked = allOrders.find(({ costsQuorum }) => costsQuorum);
  if (blocked !== undefined) {
    const [order, reasons] = [message(messages.rulesFirst), message(reasonOf(blocked))];
    return [message(messages.because, { order, reason: message(messages.limited, { reasons }) }), order];
  }
  const addNodesText = (nodesTemplate: Template) => {
    const nodes = listOf(
      orders
        .flatMap((order) => stepOf(order) ?? [])
        .map(({ component, more, count }) =>
          message(nodesTemplate, { name: countedName(component, more), more, total: count }),
        ),
    );
    return orderText(instead ? message(messages.or, { nodes, instead }) : nodes, first, today);
  };
  const withoutReason = message(messages.bare, { order: addNodesText(messages.named) });
  if (orders.some(({ short }) => short?.refusesWrites))
    return [
      message(messages.because, { order: withoutReason, reason: message(messages.refusing) }),
      withoutReason,
    ];
  const [firstReason, otherReason] = withoutRepeats(orders.map((order) => message(reasonOf(order))));
  if (firstReason === undefined || otherReason !== undefined) return [withoutReason];
  const orderTexts = [
    ...(orders.length === 1 && !instead ? [addNodesText(messages.total)] : []),
    withoutReason,
  ];
  const limited = message(messages.limited, { reasons: firstReason });
  // The headline can name the repair if all orders lack the disk space to repair the same kind of loss.
  const [lost, otherLost] = new Set(orders.map(decidingLossOf));
  const isRepair = orders.every(lacksRepairRoom) && lost !== undefined && otherLost === undefined;
  const reasonTexts = isRepair ? [message(messages.repair, { lost }), limited] : [limited];
  const withReason = reasonTexts.flatMap((reason) =>
    orderTexts.map((order) => message(messages.because, { order, reason })),
  );
  return [...withReason, withoutReason];
}

function reasonOf(order: Order): Template {
  const because = firstReasonOf(order);
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
