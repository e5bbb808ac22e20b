/** Finds an order that the lead time brings into the horizon, although the nodes last beyond it. */

import { type Message, message, tr } from '../../../base/messages/message';
import { monthDays } from '../../../base/units/day';
import { leadDaysOf } from '../../../input/formats/plan/period';
import { hasGrowth } from '../../../model/capacity/limit/deciding';
import type { Description } from '../../../model/description/describe';
import { deadlineName } from '../../../model/results/size/dates';
import { countedName } from '../../../model/sizing/components';
import type { Order } from '../order';
import { firstStepsOf } from '../schedule/steps';
import { ordersOf } from './accepted-orders';
import { orderText } from './order-headline';

const messages = {
  nodes: tr('{more} {name}'),
  both: tr('{order}. The present nodes last until {when}'),
  sentence: tr('{order}.'),
};

export interface LaterOrder {
  /** True if the day to order has come. */
  readonly isDue: boolean;
  /** Both texts name the day to order and the deadline. */
  readonly headline: Message;
  readonly sentence: Message;
}

/** Returns that order. It is undefined if the `orders` of the horizon already add nodes, because those come first. */
export function laterOrderOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
  today: string | undefined,
): LaterOrder | undefined {
  const { demand } = described;
  const leadDays = leadDaysOf(demand.subject.plan);
  if (leadDays === 0 || !hasGrowth(demand) || orders.some(({ short }) => short !== null)) return undefined;
  const months = horizon + Math.ceil(leadDays / monthDays);
  const [first] = firstStepsOf(described, ordersOf(described, months), months);
  if (first === undefined || first.daysToOrder > horizon * monthDays) return undefined;
  const nodes = message(messages.nodes, { more: first.more, name: countedName(first.component, first.more) });
  const args = { order: orderText(nodes, first, today), when: deadlineName(first.daysLeft, today) };
  const headline = message(messages.both, args);
  return {
    isDue: first.daysToOrder <= 0,
    headline,
    sentence: message(messages.sentence, { order: headline }),
  };
}
