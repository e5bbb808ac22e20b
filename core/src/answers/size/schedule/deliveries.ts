/** Completes the steps of an order for a buyer: the day with fast growth, the event behind it, and the day to give nodes back. */

import { fewest } from '../../../base/collections/fewest';
import { cached, groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { addDays, type Day, monthDays } from '../../../base/units/day';
import type { Description } from '../../../model/description/describe';
import type { Component } from '../../../model/results/resource';
import type { PurchaseDates } from '../../../model/results/size/deadline';
import { withForecast } from '../../../model/sizing/demand';
import { daysLeftUntil } from '../../../model/sizing/forecast/deadline';
import { forecastOf } from '../../../model/sizing/forecast/forecast';
import { fastRates } from '../../../model/sizing/forecast/rates';
import { countersOf } from '../count-nodes';
import type { Order } from '../order';
import { allStepsOf, type Step } from './steps';

/** Nodes that arrive together and leave together. The days count from today. */
export interface Delivery extends Omit<Step, 'count'> {
  /** `daysLeft` at the high end of the growth. */
  readonly fewestDaysLeft: number;
  /** The last day on which the nodes are needed. Absent if they stay until the horizon. */
  readonly lastDay?: number;
  /** The name of the event that begins on the first day that is short. */
  readonly event?: string;
}

/** These components hold no data, so their nodes can leave as soon as the load falls. */
const statelessComponents: readonly Component[] = ['tidb', 'tiproxy', 'ticdc', 'tiflash-compute'];

/** Returns the deliveries of a cluster's orders within `horizon` months, the earliest first. */
export function deliveriesOf(cluster: Description, orders: readonly Order[], horizon: number): Delivery[] {
  return allStepsOf(cluster, orders, horizon).flatMap((step) => {
    const delivery = deliveryOf(cluster, step);
    const lastDayOf = lastDayReader(cluster, step.component, horizon);
    const nodeNumbers = Array.from({ length: step.more }, (_, index) => step.count - step.more + index + 1);
    return [...groupBy(nodeNumbers, lastDayOf)].map(([lastDay, { length }]) => ({
      ...delivery,
      more: length,
      ...(lastDay !== undefined && { lastDay }),
    }));
  });
}

/** Returns one step as a delivery that stays. */
export function deliveryOf(cluster: Description, { count, ...step }: Step): Delivery {
  const { data, queries } = cluster.demand.forecast;
  const { component, month, more, daysLeft } = step;
  const counter = fastCountersOf(cluster).find((one) => one.component === component);
  const isShort = (time: number) => (counter?.count({ month: time, end: 'mid' }) ?? 0) > count - more;
  const fastMonth = counter && fewest(isShort, month, month);
  const fastDays =
    fastMonth === undefined ? daysLeft : daysLeftUntil(isShort, fastMonth, cluster.demand.forecast);
  const starting = [...data.events, ...queries.events].find(({ firstDay }) => firstDay === daysLeft + 1);
  const event = starting?.event.name;
  return { ...step, fewestDaysLeft: Math.min(daysLeft, fastDays), ...(event !== undefined && { event }) };
}

/** Returns the counters at the high end of the growth, or none if the growth has no range. */
const fastCountersOf = remembered((cluster: Description) => {
  const { demand } = cluster;
  const rates = fastRates(demand.forecast.rates);
  return rates
    ? countersOf(cluster, withForecast(demand, forecastOf(demand.subject, demand.sheet, rates)))
    : [];
});

/** Returns a function that gives the last day on which a component needs a number of nodes, unless it needs them to the end. */
function lastDayReader(
  cluster: Description,
  component: Component,
  horizon: number,
): (count: number) => number | undefined {
  const { demand } = cluster;
  const events = statelessComponents.includes(component) ? demand.forecast.queries.events : [];
  const daysBeforeChange = [...new Set(events.flatMap(({ firstDay, lastDay }) => [firstDay - 1, lastDay]))]
    .filter((day) => day >= 0 && day + 1 <= horizon * monthDays)
    .sort((a, b) => a - b);
  const counts = new Map<number, number | undefined>();
  const neededAfter = (day: number) =>
    cached(counts, day, () =>
      countersOf(cluster, withForecast(demand, demand.forecast, day + 1))
        .find((counter) => counter.component === component)
        ?.count({ month: horizon, end: 'mid' }),
    );
  return (count) => {
    const isSpareAfter = (index: number) => (neededAfter(daysBeforeChange[index] ?? 0) ?? count) < count;
    const index =
      daysBeforeChange.length > 0 ? fewest(isSpareAfter, 0, daysBeforeChange.length - 1) : undefined;
    return index === undefined ? undefined : daysBeforeChange[index];
  };
}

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
