/** Words the headline of `size` if nodes must be added. */

import { type Message, message, type Template, tr, withoutRepeats } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { resourceNames } from '../../../model/results/resource';
import type { Addition } from '../../../model/results/size-result';
import { componentNames } from '../../../model/sizing/components';
import { monthName } from '../dates';
import { lacksRepairRoom, lossOf, type Order } from '../order';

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

/** Returns each order as one step, in the first month in which the nodes are too few. The earliest step comes first. */
export function wholeSteps(orders: readonly Order[]): Step[] {
  return orders
    .flatMap(({ component, present, count: { mid }, short }) =>
      short === null ? [] : [{ component, month: short.month, date: null, more: mid - present, count: mid }],
    )
    .sort((a, b) => a.month - b.month);
}

/** Returns headlines for the earliest of the `steps`, longest first. A reason is given only if there is exactly one. */
export function orderHeadlines(short: readonly Order[], steps: readonly Step[]): Message[] {
  const [first] = steps;
  if (first === undefined) return [];
  const soonest = steps.filter(({ month }) => month === first.month);
  const due = short.filter((order) => soonest.some(({ component }) => component === order.component));
  const start = (each: Template) =>
    message(first.month === 0 ? messages.now : messages.later, {
      nodes: listOf(
        soonest.map(({ component, more, count }) =>
          message(each, { name: componentNames[component], more, total: count }),
        ),
      ),
      when: monthName(first),
    });
  const bare = message(messages.bare, { order: start(messages.named) });
  const [reasons, otherReason] = withoutRepeats(due.map((order) => message(reasonOf(order))));
  if (reasons === undefined || otherReason !== undefined) return [bare];
  // Name a total only if it equals the total in the table of needs.
  const isWhole = short.length === 1 && first.count === short[0]?.count.mid;
  const orders = [...(isWhole ? [start(messages.total)] : []), bare];
  const limited = message(messages.limited, { reasons });
  const [lost, other] = new Set(due.map(lossOf));
  const isRepair = due.every(lacksRepairRoom) && lost !== undefined && other === undefined;
  const wordings = isRepair ? [message(messages.repair, { lost }), limited] : [limited];
  const full = wordings.flatMap((reason) =>
    orders.map((order) => message(messages.because, { order, reason })),
  );
  return [...full, bare];
}

function reasonOf({ because }: Order): Template {
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
