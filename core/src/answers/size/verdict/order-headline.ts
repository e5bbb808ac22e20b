/** Builds the headline of the `size` command if nodes must be added. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Message, message, type Template, tr, withoutRepeats } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import { deadlineName, dueText } from '../../../model/results/size/dates';
import type { Deadline } from '../../../model/results/size/deadline';
import { countedName } from '../../../model/sizing/components';
import { decidingLossOf, firstReasonOf, isOnlyOrderDue, lacksRepairRoom, type Order } from '../order';
import type { AdditionStep } from '../schedule/steps';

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
  inTotal: { ...tr('{order}. In total, add {total}'), short: tr('{order}') },
  stillEnough: tr('{order}. The nodes are enough until {when}, and then {reason}'),
  enoughUntil: tr('{order}. The present nodes last until {when}'),
  thenLimited: tr('they are limited by {reasons}'),
  thenRepair: tr('there is no disk space to repair a lost {lost}'),
  counts: tr('{order}. You have {present} and need {count}'),
  moreLater: tr('{order}. You need {more} more later'),
  othersLater: tr('{order}. You need more nodes later'),
  named: tr('{more} {name}'),
  total: tr('{more} {name} ({total} in all)'),
  redundancy: tr('redundancy'),
  formula: tr('the plan file’s formula'),
};

const purposes = {
  resource: tr('{order}, for more {resource}'),
  failures: tr('{order}, for redundancy'),
  regions: tr('{order}, to hold the Regions'),
  restore: tr('{order}, for a faster restore'),
};

/** Converts each order into one step that adds all its nodes when the present ones end. The earliest step comes first. */
export function wholeSteps(orders: readonly Order[]): AdditionStep[] {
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
function dueSteps(steps: readonly AdditionStep[]): AdditionStep[] {
  const firstDay = Math.max(0, steps[0]?.daysToOrder ?? 0);
  const due = steps.filter(({ daysToOrder }) => daysToOrder <= firstDay);
  return [...groupBy(due, ({ component }) => component).values()].map((own) => ({
    ...own[0],
    more: sum(own.map(({ more }) => more)),
    count: Math.max(...own.map(({ count }) => count)),
  }));
}

/**
 * Returns alternative headlines for the first of the `steps`, longest first. If more nodes follow, they also give the total.
 * Without `namesCause`, they name at most the resource, and leave the rest to the reason below them.
 */
export function orderHeadlines(
  allOrders: readonly Order[],
  steps: readonly AdditionStep[],
  today: string | undefined,
  namesCause = true,
): Message[] {
  const [first] = steps;
  if (first === undefined) return [];
  const due = dueSteps(steps);
  const stepOf = ({ component }: Order) => due.find((step) => step.component === component);
  const orders = allOrders.filter(stepOf);
  const blocked = allOrders.find(({ costsQuorum }) => costsQuorum);
  if (blocked !== undefined) {
    const [order, reasons] = [message(messages.rulesFirst), message(reasonOf(blocked))];
    if (!namesCause) return [order];
    return [message(messages.because, { order, reason: message(messages.limited, { reasons }) }), order];
  }
  const nodesText = (
    template: Template,
    some: readonly Pick<AdditionStep, 'component' | 'more' | 'count'>[],
  ) =>
    listOf(
      some.map(({ component, more, count }) =>
        message(template, { name: countedName(component, more), more, total: count }),
      ),
    );
  const firstOrder = (template: Template) =>
    orderText(
      nodesText(
        template,
        orders.flatMap((order) => stepOf(order) ?? []),
      ),
      first,
      today,
    );
  const order = message(messages.bare, { order: firstOrder(messages.named) });
  const all = allOrders.map(({ component, count, present }) => ({
    component,
    more: count.mid - present,
    count: count.mid,
  }));
  const [only, other] = all;
  const laterCount = sum(all.map(({ more }) => more)) - sum(due.map(({ more }) => more));
  if (!namesCause && only !== undefined) {
    const args = { more: laterCount, present: only.count - only.more, count: only.count };
    const [ofOne, ofSeveral] =
      laterCount > 0 ? [messages.moreLater, messages.othersLater] : [messages.counts, messages.bare];
    const starts = [...withPurpose(order, orders), order];
    return [...starts.map((one) => message(other ? ofSeveral : ofOne, { ...args, order: one })), order];
  }
  if (laterCount <= 0)
    return [...withReason([...(other ? [] : [firstOrder(messages.total)]), order], orders, today), order];
  // The reason is that of the first delivery, so it stands before the total.
  const total = nodesText(messages.named, all);
  const starts = [...withReason([order], orders, today), order];
  return [...starts.map((one) => message(messages.inTotal, { order: one, total })), order];
}

/** Returns the order with what it is for. Empty if the orders have different reasons. */
function withPurpose(order: Message, orders: readonly Order[]): Message[] {
  const [because, other] = new Set(orders.map(firstReasonOf));
  if (!because || other !== undefined) return [];
  return [
    because === 'failures' || because === 'regions' || because === 'restore'
      ? message(purposes[because], { order })
      : message(purposes.resource, { order, resource: message(resourceNames[because]) }),
  ];
}

/** Returns each of the texts with the reason of the orders, longest first. Orders with different reasons get none. */
function withReason(
  texts: readonly Message[],
  orders: readonly Order[],
  today: string | undefined,
): Message[] {
  const [firstReason, otherReason] = withoutRepeats(orders.map((order) => message(reasonOf(order))));
  // The headline can name the repair if all orders lack the disk space to repair the same kind of loss.
  const [lost, otherLost] = new Set(orders.map(decidingLossOf));
  const isRepair = orders.every(lacksRepairRoom) && lost !== undefined && otherLost === undefined;
  const because = (reason: Message, some = texts) =>
    some.map((order) => message(messages.because, { order, reason }));
  if (orders.some(({ short }) => short?.refusesWrites))
    return because(message(messages.refusing), texts.slice(-1));
  const isOneCause = firstReason !== undefined && otherReason === undefined;
  const shortages = orders.flatMap(({ short }) => short ?? []);
  if (shortages.length > 0 && shortages.every(isOnlyOrderDue)) {
    const when = deadlineName(Math.min(...shortages.map(({ daysLeft }) => daysLeft)), today);
    if (!isOneCause) return texts.map((order) => message(messages.enoughUntil, { order, when }));
    const reason = isRepair
      ? message(messages.thenRepair, { lost })
      : message(messages.thenLimited, { reasons: firstReason });
    return texts.map((order) => message(messages.stillEnough, { order, when, reason }));
  }
  if (!isOneCause) return [];
  return [
    ...(isRepair ? because(message(messages.repair, { lost })) : []),
    ...because(message(messages.limited, { reasons: firstReason })),
  ];
}

function reasonOf(order: Order): Template {
  const because = firstReasonOf(order);
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
