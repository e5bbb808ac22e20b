/** The headline of an order: how many nodes, by when, and why. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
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
  second: tr('{first}, {nodes} by {when}'),
  several: tr('{first}, and more by {when}'),
  because: tr('{order}: {reason}'),
  bare: { ...tr('{order}'), short: tr('{start}') },
  limited: tr('limited by {reasons}'),
  repair: tr('no disk space to repair a lost {lost}'),
  named: tr('{more} {name}'),
  total: tr('{more} {name} ({total} in all)'),
  more: tr('{more} more'),
  redundancy: tr('redundancy'),
  formula: tr('the plan’s formula'),
};

/** Nodes to add in one month. */
export type Step = Omit<Addition, 'sentence'>;

/** Each order as one step, in the month from which the nodes are too few. The earliest first. */
export function wholeSteps(orders: readonly Order[]): Step[] {
  return orders
    .flatMap(({ component, present, count: { mid }, short }) =>
      short === null ? [] : [{ component, month: short.month, date: null, more: mid - present, count: mid }],
    )
    .sort((a, b) => a.month - b.month);
}

/** The fullest wording first. `steps`: those of the orders in `short`, the earliest first. */
export function orderHeadlines(short: readonly Order[], [first, ...others]: readonly Step[]): Message[] {
  if (first === undefined) return [];
  const soonest = [first, ...others.filter(({ month }) => month === first.month)];
  const rest = others.filter(({ month }) => month > first.month);
  const nodes = (steps: readonly Step[], each: Template) =>
    listOf(
      [...groupBy(steps, ({ component }) => component)].map(([component, own]) => {
        const args = {
          name: componentNames[component],
          more: sum(own.map(({ more }) => more)),
          total: own[0].count,
        };
        return message(each, args);
      }),
    );
  const start = (each: Template) =>
    message(first.month === 0 ? messages.now : messages.later, {
      nodes: nodes(soonest, each),
      when: monthName(first),
    });
  const [next] = rest;
  const orders =
    next === undefined
      ? [start(messages.total), start(messages.named)]
      : [
          message(rest.length === 1 ? messages.second : messages.several, {
            first: start(messages.named),
            nodes: nodes(rest, short.length === 1 ? messages.more : messages.named),
            when: monthName(next),
          }),
        ];
  const reasons = listOf(withoutRepeats(short.map((order) => message(reasonOf(order)))));
  const limited = message(messages.limited, { reasons });
  const [lost, other] = new Set(short.map(lossOf));
  const isRepair = short.every(lacksRepairRoom) && lost !== undefined && other === undefined;
  const wordings = isRepair ? [message(messages.repair, { lost }), limited] : [limited];
  const full = wordings.flatMap((reason) =>
    orders.map((order) => message(messages.because, { order, reason })),
  );
  return [...full, message(messages.bare, { order: orders.at(-1) ?? '', start: start(messages.named) })];
}

function reasonOf({ because }: Order): Template {
  if (because === null) return messages.formula;
  return because === 'failures' ? messages.redundancy : resourceNames[because];
}
