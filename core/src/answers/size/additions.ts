/** Schedules the machines to add, month by month. */

import { fewest } from '../../base/collections/fewest';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Addition, Need } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import type { Subject } from '../../model/sizing/subject';
import { cents } from './bill';
import { dateAfter, dateRemark } from './dates';
import { newNodePrice } from './machines';
import type { Order } from './order';
import type { Step } from './verdict/order-headline';

const messages = {
  now: tr('Now: {more} {component}, {count} in all'),
  later: tr('Before month {month}{date}: {more} {component}, {count} in all'),
};

/** The minimum number of months that an addition must last, because nobody orders every month. */
const monthsApart = 3;

/** Returns the additions, the earliest first. */
export function additionsOf(
  needs: readonly Unrendered<Need>[],
  subject: Subject,
  today?: string,
): Unrendered<Addition>[] {
  const additions: Unrendered<Addition>[] = [];
  for (const need of needs) {
    const { component, present, byMonth } = need;
    const price = newNodePrice(need, subject);
    let has = present;
    for (const { month, count: needed } of byMonth) {
      if (needed <= has) continue;
      const count = Math.max(...byMonth.slice(month, month + monthsApart).map((point) => point.count));
      const more = count - has;
      const date = dateAfter(today, month);
      const args = { month, date: dateRemark(date), more, count, component: componentNames[component] };
      const sentence = message(month === 0 ? messages.now : messages.later, args);
      const costPerMonth = price === undefined ? null : cents(more * price);
      additions.push({ component, month, date, more, count, costPerMonth, sentence });
      has = count;
    }
  }
  return additions.sort((a, b) => a.month - b.month);
}

/** Returns the first addition of an order, if any. It calls `countIn` for only a few months, since each call is a search. */
export function firstAdditions(
  { component, present, short }: Order,
  countIn: (month: number) => number,
  horizon: number,
  today: string | undefined,
): Step[] {
  if (short === null) return [];
  // Months long before the shortage are rejected without a search.
  const month =
    fewest((tried) => tried >= short.month - 1 && countIn(tried) > present, short.month, horizon) ?? horizon;
  const count = Math.max(countIn(month), countIn(Math.min(horizon, month + monthsApart - 1)));
  return [{ component, month, date: dateAfter(today, month), more: count - present, count }];
}
