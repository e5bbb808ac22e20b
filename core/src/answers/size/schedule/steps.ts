/** Schedules the machines to add. It searches the months first, and then the days of the one month that it found. */

import { fewest } from '../../../base/collections/fewest';
import { monthDays } from '../../../base/units/day';
import type { Description } from '../../../model/description/describe';
import type { Addition } from '../../../model/results/size-result';
import { daysLeftUntil } from '../../../model/sizing/forecast/deadline';
import { countersOf } from '../count-nodes';
import { monthlyCount } from '../needs';
import { firstReasonOf, type Order, resourceField } from '../order';
import { scarceResources } from './cause';
import { deadlineIn } from './period';

/** Each addition must be enough for at least this many months, because nobody orders every month. */
export const minMonthsApart = 3;

/** The nodes of one component to add at one time. */
export type AdditionStep = Omit<Addition, 'date' | 'sentence' | 'costPerMonth'>;

/** Yields the steps of an order, the earliest first. Each is searched for only when it is asked for. */
export function* stepsOf(described: Description, order: Order, horizon: number): Generator<AdditionStep> {
  const { demand } = described;
  const { component, present, short } = order;
  if (short === null) return;
  const neededIn = monthlyCount(order, countersOf(described, demand), horizon);
  let [countSoFar, guess] = [present, short.month];
  while (countSoFar < order.count.mid) {
    const isShort = (time: number) => neededIn(time) > countSoFar;
    // The order has found the first month already. Each other month takes a whole search for the count.
    const isFirst = countSoFar === present && isShort(Math.min(horizon, guess + minMonthsApart - 1));
    const month = isFirst ? guess : (fewest(isShort, guess, horizon) ?? horizon);
    const count = neededIn(Math.min(horizon, month + minMonthsApart - 1));
    // The order knows when the present nodes end, also if that day has passed.
    const isKnown = countSoFar === present && short.month <= month;
    const daysLeft = isKnown ? short.daysLeft : daysLeftUntil(isShort, month, demand.forecast);
    const cause = countSoFar === present ? firstReasonOf(order) : laterCause(described, order, daysLeft);
    const more = count - countSoFar;
    yield { component, month, more, count, ...deadlineIn(daysLeft, demand), ...resourceField(cause) };
    if (month + minMonthsApart > horizon) return;
    [countSoFar, guess] = [count, month + minMonthsApart];
  }
}

/** Returns what the nodes that an order has delivered until `lastDay` lack on the next day. */
function laterCause(described: Description, order: Order, lastDay: number): Order['because'] {
  const { demand } = described;
  const counter = countersOf(described, demand).find(({ component }) => component === order.component);
  if (counter === undefined) return order.because;
  const { counts } = counter.smallest({ month: lastDay / monthDays, end: 'mid' });
  // Mean shares do not show the stores that PD's uneven placement needs.
  const otherwise = order.raisedAfter === undefined ? order.because : 'disk-space';
  return scarceResources(counter, counts, demand, (lastDay + 1) / monthDays)[0] ?? otherwise;
}

const byDeadline = (a: AdditionStep, b: AdditionStep) => a.daysLeft - b.daysLeft || a.month - b.month;

/** Returns all steps of the orders, the earliest first. */
export function allStepsOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
): AdditionStep[] {
  return orders.flatMap((order) => [...stepsOf(described, order, horizon)]).sort(byDeadline);
}

/** Returns the first step of each order, the earliest first. */
export function firstStepsOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
): AdditionStep[] {
  return orders
    .flatMap((order) => {
      const [first] = stepsOf(described, order, horizon);
      return first ?? [];
    })
    .sort(byDeadline);
}
