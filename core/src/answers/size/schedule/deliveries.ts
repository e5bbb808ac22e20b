/** Completes the steps of an order for a buyer: the day with fast growth, the event behind it, and the day to give nodes back. */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { addDays, type Day, monthDays } from '../../../base/units/day';
import type { Description } from '../../../model/description/describe';
import type { Component, Resource } from '../../../model/results/resource';
import type { PurchaseDates } from '../../../model/results/size/deadline';
import { type Demand, withForecast } from '../../../model/sizing/demand';
import { firstTimeOf } from '../../../model/sizing/forecast/deadline';
import { fastForecastOf } from '../../../model/sizing/forecast/forecast';
import { countersOf } from '../count-nodes';
import { type Order, resourceField } from '../order';
import { scarceResources } from './cause';
import { deadlineIn } from './period';
import { staysReader } from './stays';
import { type AdditionStep, allStepsOf } from './steps';

/** Nodes that arrive together and leave together. The days count from today. */
export interface Delivery extends Omit<AdditionStep, 'count'> {
  /** `daysLeft` at the high end of the growth. */
  readonly fewestDaysLeft: number;
  /** The last day on which the nodes are needed. Absent if they stay until the horizon. */
  readonly lastDay?: number;
  /** The name of the event that begins on the first day that is short. */
  readonly event?: string;
  /** True for nodes that were given back earlier in the period. */
  readonly isRepeat?: true;
}

/** Returns the deliveries of a cluster's orders within `horizon` months, the earliest first. */
export function deliveriesOf(described: Description, orders: readonly Order[], horizon: number): Delivery[] {
  const deliveries = allStepsOf(described, orders, horizon).flatMap((step) => {
    const first = deliveryOf(described, step);
    const staysOf = staysReader(described, step.component, horizon);
    const nodeNumbers = Array.from({ length: step.more }, (_, index) => step.count - step.more + index + 1);
    const stays = nodeNumbers.flatMap((number) => staysOf(number, step.daysLeft));
    return [...groupBy(stays, ({ daysLeft, lastDay }) => `${daysLeft} ${lastDay}`).values()].map(
      (equal): Delivery => {
        const [{ daysLeft, fewestDaysLeft, lastDay }] = equal;
        const nodes = { more: equal.length, ...(lastDay !== undefined && { lastDay }) };
        if (daysLeft === step.daysLeft) return { ...first, ...nodes };
        const when = {
          month: Math.ceil((daysLeft + 1) / monthDays),
          ...deadlineIn(daysLeft, described.demand),
          fewestDaysLeft,
        };
        return {
          component: step.component,
          ...resourceField(step.resource),
          ...when,
          ...eventAfter(described, daysLeft),
          ...nodes,
          isRepeat: true,
        };
      },
    );
  });
  return deliveries.sort((a, b) => a.daysLeft - b.daysLeft);
}

/** Returns true if an event of the queries ends. Nothing else gives nodes back. */
export function givesNodesBack({ demand }: Description): boolean {
  return demand.forecast.queries.events.some(({ lastDay }) => Number.isFinite(lastDay));
}

/** Returns one step as a delivery that stays. */
export function deliveryOf(described: Description, { count, ...step }: AdditionStep): Delivery {
  const { component, month, more, daysLeft } = step;
  const counter = fastCountersOf(described).find((one) => one.component === component);
  const isShort = (time: number) => (counter?.count({ month: time, end: 'mid' }) ?? 0) > count - more;
  const fastDays = (counter && firstTimeOf(isShort, described.demand.forecast, month)?.daysLeft) ?? daysLeft;
  return { ...step, fewestDaysLeft: Math.min(daysLeft, fastDays), ...eventAfter(described, daysLeft) };
}

/** Returns when the present nodes of a component run short of one resource, or undefined if not within `horizon` months. */
export function dueForResource(
  described: Description,
  component: Component,
  resource: Resource,
  horizon: number,
): Omit<Delivery, 'more'> | undefined {
  const { demand } = described;
  const counter = countersOf(described, demand).find((one) => one.component === component);
  if (counter === undefined) return undefined;
  const firstTimeIn = (one: Demand, lastMonth: number) =>
    firstTimeOf(
      (month) => scarceResources(counter, counter.search.today, one, month).includes(resource),
      demand.forecast,
      lastMonth,
    );
  const first = firstTimeIn(demand, horizon);
  if (first === undefined) return undefined;
  const { month, daysLeft } = first;
  const fast = fastForecastOf(demand);
  const fastDays = (fast && firstTimeIn(withForecast(demand, fast), month)?.daysLeft) ?? daysLeft;
  return {
    component,
    resource,
    month,
    ...deadlineIn(daysLeft, demand),
    fewestDaysLeft: Math.min(daysLeft, fastDays),
    ...eventAfter(described, daysLeft),
  };
}

function eventAfter({ demand: { forecast } }: Description, daysLeft: number): Pick<Delivery, 'event'> {
  const starting = [...forecast.data.events, ...forecast.queries.events].find(
    ({ firstDay }) => firstDay === daysLeft + 1,
  );
  return starting?.event.name === undefined ? {} : { event: starting.event.name };
}

/** Returns the counters at the high end of the growth, or none if the growth has no range. */
const fastCountersOf = remembered((described: Description) => {
  const fast = fastForecastOf(described.demand);
  return fast ? countersOf(described, withForecast(described.demand, fast)) : [];
});

/** Returns the dates of a delivery. */
export function datesOf(
  { daysLeft, daysToOrder, fewestDaysLeft, lastDay }: Delivery,
  today: Day | undefined,
): PurchaseDates {
  const dayAfter = (days: number | undefined) =>
    today === undefined || days === undefined ? null : addDays(today, days);
  return {
    neededBy: dayAfter(daysLeft),
    earliest: dayAfter(fewestDaysLeft),
    orderBy: dayAfter(daysToOrder),
    until: dayAfter(lastDay),
  };
}
