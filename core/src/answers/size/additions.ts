/** The machines to add, and by when. */

import { fewest } from '../../base/collections/fewest';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { Addition, Need } from '../../model/results/size-result';
import { componentNames } from '../../model/sizing/components';
import { dateAfter, dateRemark } from './dates';
import type { Order } from './order';
import type { Step } from './verdict/order-headline';

const messages = {
  now: tr('Now: {more} {component}, {count} in all'),
  later: tr('Before month {month}{date}: {more} {component}, {count} in all'),
};

/** Nobody orders every month: an addition lasts for at least so many. */
const monthsApart = 3;

/** The earliest first. */
export function additionsOf(needs: readonly Unrendered<Need>[], today?: string): Unrendered<Addition>[] {
  const additions: Unrendered<Addition>[] = [];
  for (const { component, present, byMonth } of needs) {
    let has = present;
    for (const { month, count: needed } of byMonth) {
      if (needed <= has) continue;
      const count = Math.max(...byMonth.slice(month, month + monthsApart).map((point) => point.count));
      const more = count - has;
      const date = dateAfter(today, month);
      const args = { month, date: dateRemark(date), more, count, component: componentNames[component] };
      const sentence = message(month === 0 ? messages.now : messages.later, args);
      additions.push({ component, month, date, more, count, sentence });
      has = count;
    }
  }
  return additions.sort((a, b) => a.month - b.month);
}

/**
 * The first two additions of an order, and the rest as a third: a headline names no more. It asks `countIn` for a few
 * months only, since each is a search.
 */
export function firstAdditions(
  { component, present, count: { mid: total }, short }: Order,
  countIn: (month: number) => number,
  horizon: number,
  today: string | undefined,
): Step[] {
  const steps: Step[] = [];
  for (let [has, guess] = [present, short?.month ?? 0]; has < total; ) {
    const isRest = steps.length === 2;
    // No month long before the guess is short, so none is searched.
    const month = isRest
      ? horizon
      : (fewest((tried) => tried >= guess - 1 && countIn(tried) > has, guess, horizon) ?? horizon);
    const count = Math.max(countIn(month), countIn(Math.min(horizon, month + monthsApart - 1)));
    steps.push({ component, month, date: dateAfter(today, month), more: count - has, count });
    [has, guess] = [count, Math.min(horizon, month + monthsApart)];
  }
  return steps;
}
