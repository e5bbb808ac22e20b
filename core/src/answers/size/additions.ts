/** Schedules the machines to add, month by month. */

import { fewest } from '../../base/collections/fewest';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Description } from '../../model/description/describe';
import type { Addition, Need } from '../../model/results/size-result';
import { countedName } from '../../model/sizing/components';
import type { Subject } from '../../model/sizing/subject';
import { countersOf } from './count-nodes';
import { dateAfter, dateRemark } from './dates';
import { needOf } from './needs';
import type { Order } from './order';
import { cents } from './prices/bill';
import { newNodePrice } from './prices/machines';
import { ordersOf } from './verdict/accepted-orders';
import type { Step } from './verdict/order-headline';

const messages = {
  now: tr('Now: {more} {component}, {count} in all'),
  later: tr('Before month {month}{date}: {more} {component}, {count} in all'),
};

/** Each addition must be enough for at least this many months, because nobody orders every month. */
const minMonthsApart = 3;

/** Returns the additions, the earliest first. */
export function additionsOf(
  needs: readonly (Order & Pick<Need, 'byMonth'>)[],
  subject: Subject,
  today?: string,
): Unrendered<Addition>[] {
  const additions: Unrendered<Addition>[] = [];
  for (const need of needs) {
    const { component, present, byMonth } = need;
    const price = newNodePrice(need, subject);
    let countSoFar = present;
    for (const { month, count: needed } of byMonth) {
      if (needed <= countSoFar) continue;
      const count = Math.max(...byMonth.slice(month, month + minMonthsApart).map((point) => point.count));
      const more = count - countSoFar;
      const date = dateAfter(today, month);
      const args = { month, date: dateRemark(date), more, count, component: countedName(component, more) };
      const sentence = message(month === 0 ? messages.now : messages.later, args);
      const costPerMonth = price === undefined ? null : cents(more * price);
      additions.push({ component, month, date, more, count, costPerMonth, sentence });
      countSoFar = count;
    }
  }
  return additions.sort((a, b) => a.month - b.month);
}

/** Returns the additions that a cluster needs, without dates. */
export function scheduleOf(cluster: Description, horizon: number): Unrendered<Addition>[] {
  const { demand } = cluster;
  const orders = ordersOf(cluster, horizon).filter(({ short }) => short !== null);
  return additionsOf(
    orders.map((order) => needOf(order, countersOf(cluster, demand), horizon)),
    demand.subject,
  );
}

/**
 * Returns the first addition of an order, if any. `short.month` is when the present nodes stop being enough. `neededIn`
 * gives the node count for a month. It is slow, so it is called for only a few months.
 */
export function firstAdditions(
  { component, present, short }: Order,
  neededIn: (month: number) => number,
  horizon: number,
  today: string | undefined,
): Step[] {
  if (short === null) return [];
  // Find the first month that needs more nodes. `short.month` is only the search's first guess, so the condition rules
  // out much earlier months before it calls `neededIn`.
  const month =
    fewest(
      (candidateMonth) => candidateMonth >= short.month - 1 && neededIn(candidateMonth) > present,
      short.month,
      horizon,
    ) ?? horizon;
  const count = Math.max(neededIn(month), neededIn(Math.min(horizon, month + minMonthsApart - 1)));
  return [{ component, month, date: dateAfter(today, month), more: count - present, count }];
}
