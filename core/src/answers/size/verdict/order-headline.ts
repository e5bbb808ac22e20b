/** Builds the headline of the `size` command if nodes must be added. */

import { type Message, message, type Template, tr, withoutRepeats } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import type { Addition } from '../../../model/results/size-result';
import { countedName } from '../../../model/sizing/components';
import { monthName } from '../dates';
import { decidingLossOf, lacksRepairRoom, type Order } from '../order';

const messages = {
  now: tr('Add {nodes} now'),
  later: tr('Add {nodes} by {when}'),
  startingNow: tr('Add {nodes}, starting now'),
  startingLater: tr('Add {nodes}, starting by {when}'),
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

/** The nodes of one component to add in one month. */
export type Step = Omit<Addition, 'sentence' | 'costPerMonth'>;

/**
 * Converts each order into one step that adds all its nodes, in the first month with too few nodes (`short.month`).
 * Skips an order whose present nodes are enough. The earliest step comes first.
 */
export function wholeSteps(orders: readonly Order[]): Step[] {
  return orders
    .flatMap(({ component, present, count: { mid }, short }) =>
      short === null ? [] : [{ component, month: short.month, date: null, more: mid - present, count: mid }],
    )
    .sort((a, b) => a.month - b.month);
}

/**
 * Returns alternative headlines with all nodes of the `orders` and the date of the first of the `steps`, longest first.
 * They give a reason only if all orders have the same one. `instead` names a remedy that is offered beside the nodes.
 */
export function orderHeadlines(
  orders: readonly Order[],
  steps: readonly Step[],
  instead?: Message,
): Message[] {
  const [first] = steps;
  if (first === undefined) return [];
  const blocked = orders.find(({ costsQuorum }) => costsQuorum);
  if (blocked !== undefined) {
    const [order, reasons] = [message(messages.rulesFirst), message(reasonOf(blocked))];
    return [message(messages.because, { order, reason: message(messages.limited, { reasons }) }), order];
  }
  const isAtOnce = orders.every(({ component, count }) =>
    steps.some(
      (step) => step.month === first.month && step.component === component && step.count === count.mid,
    ),
  );
  const [now, later] = isAtOnce
    ? [messages.now, messages.later]
    : [messages.startingNow, messages.startingLater];
  const orInstead = (nodes: Message) => (instead ? message(messages.or, { nodes, instead }) : nodes);
  const addNodesText = (nodesTemplate: Template) =>
    message(first.month === 0 ? now : later, {
      nodes: orInstead(
        listOf(
          orders.map(({ component, present, count }) =>
            message(nodesTemplate, {
              name: countedName(component, count.mid - present),
              more: count.mid - present,
              total: count.mid,
            }),
          ),
        ),
      ),
      when: monthName(first),
    });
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

function reasonOf({ because }: Order): Template {
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
