/** Gives a finding about a later shortage the first order of `size`, so that both name the same nodes and the same date. */

import { plannedMonths } from '../answers/size/schedule/period';
import { firstStepsOf } from '../answers/size/schedule/steps';
import { ordersOf } from '../answers/size/verdict/accepted-orders';
import { orderHeadlines } from '../answers/size/verdict/order-headline';
import { unhashed } from '../base/findings/fingerprint';
import { tr } from '../base/messages/message';
import type { Description } from '../model/description/describe';
import type { Violation } from './rule';

const template = tr('{order}.<cli> `regionwise size` shows the figures and the other options.</cli>');

/** Returns the words of the finding, or undefined if no node is missing within the plan's period. */
export function firstOrderOf(described: Description): Pick<Violation, 'template' | 'args'> | undefined {
  const orders = ordersOf(described).filter(({ short }) => short !== null);
  const steps = firstStepsOf(described, orders, plannedMonths(described));
  const [order] = orderHeadlines(orders, steps, described.demand.forecast.today);
  return order && { template, args: { order: unhashed(order) } };
}
