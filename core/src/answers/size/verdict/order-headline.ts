/** Builds the headline of the `size` command if nodes must be added. */

import { type Message, message, type Template, tr, withoutRepeats } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import type { Addition } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { monthName } from '../dates';
import { decidingLossOf, lacksRepairRoom, type Order } from '../order';

const messages = {
  now: tr('Add {nodes} now'),
  later: tr('Add {nodes} by {when}'),
  because: tr('{order}: {reason}'),
  bare: { ...tr('{order}'), short: tr('{order}') },
  limited: tr('limited by {reasons}'),
  repair: tr('no disk space to repair a lost {lost}'),
  named: tr('{more} {name}'),
  total: tr('{more} {name} ({total} in all)'),
  redundancy: tr('redundancy'),
  formula: tr('the plan’s formula'),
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
 * Returns alternative headlines for the earliest of the `steps`, longest first. `shortOrders` are the orders of the
 * components with too few nodes. The headlines give a reason only if all orders due in that month have the same
 * reason.
 */
export function orderHeadlines(shortOrders: readonly Order[], steps: readonly Step[]): Message[] {
  const [first] = steps;
  if (first === undefined) return [];
  const soonest = steps.filter(({ month }) => month === first.month);
  const dueOrders = shortOrders.filter((order) =>
    soonest.some(({ component }) => component === order.component),
  );
  const addNodesText = (nodesTemplate: Template) =>
    message(first.month === 0 ? messages.now : messages.later, {
      nodes: listOf(
        soonest.map(({ component, more, count }) =>
          message(nodesTemplate, { name: componentNames[component], more, total: count }),
        ),
      ),
      when: monthName(first),
    });
  const withoutReason = message(messages.bare, { order: addNodesText(messages.named) });
  const [firstReason, otherReason] = withoutRepeats(dueOrders.map((order) => message(reasonOf(order))));
  if (firstReason === undefined || otherReason !== undefined) return [withoutReason];
  // Name a total only if this step completes the only order. Otherwise it would differ from the total that the answer
  // lists.
  const completesOrder = shortOrders.length === 1 && first.count === shortOrders[0]?.count.mid;
  const orderTexts = [...(completesOrder ? [addNodesText(messages.total)] : []), withoutReason];
  const limited = message(messages.limited, { reasons: firstReason });
  // The headline can name the repair if all due orders lack the disk space to repair the same kind of loss.
  const [lost, otherLost] = new Set(dueOrders.map(decidingLossOf));
  const isRepair = dueOrders.every(lacksRepairRoom) && lost !== undefined && otherLost === undefined;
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
