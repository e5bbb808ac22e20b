/** Finds the nodes that the measured QPS needs sooner than the planned QPS does. */

import type { Description } from '../../../model/description/describe';
import type { Check } from '../../../model/results/verdict';
import { atMeasuredQps, measuredLoadCheck } from '../../conditions/measured-load';
import type { Order } from '../order';
import { firstStepsOf } from '../schedule/steps';
import { ordersOf } from './accepted-orders';
import { orderHeadlines } from './order-headline';

/** Returns a warning with that order, or undefined if the `planned` orders are all that the measured QPS needs. */
export function measuredShortageOf(
  described: Description,
  planned: readonly Order[],
  horizon: number,
  today?: string,
): Check | undefined {
  const measured = atMeasuredQps(described);
  if (measured === undefined) return undefined;
  const daysLeftIn = (orders: readonly Order[]) =>
    Math.min(...orders.flatMap(({ short }) => short?.daysLeft ?? []));
  const sooner = ordersOf(measured, horizon).filter(
    (order) =>
      daysLeftIn([order]) < daysLeftIn(planned.filter(({ component }) => component === order.component)),
  );
  if (sooner.length === 0) return undefined;
  const headlines = orderHeadlines(sooner, firstStepsOf(measured, sooner, horizon), today, false);
  // The earlier shortage gives the headline.
  return measuredLoadCheck(
    described.source.plan,
    headlines,
    daysLeftIn(sooner) < daysLeftIn(planned) ? 1 : -1,
  );
}
