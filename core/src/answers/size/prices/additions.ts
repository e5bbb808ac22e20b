/** Lists the machines to add, with their dates and prices. */

import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Description } from '../../../model/description/describe';
import { dateAfter, dueText } from '../../../model/results/size/dates';
import type { Addition } from '../../../model/results/size-result';
import { countedName } from '../../../model/sizing/components';
import type { Order } from '../order';
import { allStepsOf } from '../schedule/steps';
import { cents } from './bill';
import { newNodePrice } from './machines';

const sentence = tr('{more} {component} {due}, {count} in all');

/** Returns the steps of the orders with their dates and prices. */
export function additionsOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
  today: string | undefined,
): Unrendered<Addition>[] {
  return allStepsOf(described, orders, horizon).map((step) => {
    const { component, month, more, count, daysLeft } = step;
    const order = orders.find((one) => one.component === component);
    const price = order && newNodePrice(order, described.demand.subject);
    return {
      ...step,
      date: dateAfter(today, month),
      costPerMonth: price === undefined ? null : cents(more * price),
      sentence: message(sentence, {
        more,
        count,
        component: countedName(component, more),
        due: dueText(daysLeft, today),
      }),
    };
  });
}
