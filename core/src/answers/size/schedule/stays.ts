/** Finds the spans of days in which a node without data is needed. Between two events, it can be given back. */

import { fewest } from '../../../base/collections/fewest';
import { cached } from '../../../base/collections/maps';
import { monthDays } from '../../../base/units/day';
import { leadDaysOf } from '../../../input/formats/plan/period';
import type { Description } from '../../../model/description/describe';
import type { Component } from '../../../model/results/resource';
import { withForecast } from '../../../model/sizing/demand';
import { type Forecast, fastForecastOf } from '../../../model/sizing/forecast/forecast';
import { countersOf, type NodeCounter } from '../count-nodes';
import { minMonthsApart } from './steps';

/** One span of a node, in days from today. It begins after `daysLeft`. Without `lastDay`, it lasts until the horizon. */
export interface Stay {
  readonly daysLeft: number;
  /** `daysLeft` at the high end of the growth. It is searched for only if the node has been given back before. */
  readonly fewestDaysLeft: number;
  readonly lastDay: number | undefined;
}

/** These components hold no data, so their nodes can leave as soon as the load falls. */
const statelessComponents: readonly Component[] = ['tidb', 'tiproxy', 'ticdc', 'tiflash-compute'];

/**
 * Returns a function that gives the stays of the node with a `number`, counted from 1, whose first stay begins after
 * `daysLeft`. A node leaves only if it is spare for three months and for the lead time, or until the horizon.
 */
export function staysReader(
  described: Description,
  component: Component,
  horizon: number,
): (number: number, daysLeft: number) => Stay[] {
  const { demand } = described;
  const endDay = Math.floor(horizon * monthDays);
  const spareDays = Math.max(Math.ceil(minMonthsApart * monthDays), leadDaysOf(demand.subject.plan));
  const events = statelessComponents.includes(component) ? demand.forecast.queries.events : [];
  const daysBeforeChange = [...new Set(events.flatMap(({ firstDay, lastDay }) => [firstDay - 1, lastDay]))]
    .filter((day) => day >= 0 && day < endDay)
    .sort((a, b) => a - b);
  const expected = peakCounter(described, component, demand.forecast);
  const fast = peakCounter(described, component, fastForecastOf(demand) ?? demand.forecast);
  const staysFrom = (number: number, daysLeft: number, fewestDaysLeft: number): Stay[] => {
    const lastDay = daysBeforeChange.find(
      (day) => day > daysLeft && expected(day + 1, Math.min(endDay, day + spareDays)) < number,
    );
    const stay = { daysLeft, fewestDaysLeft, lastDay };
    if (lastDay === undefined) return [stay];
    const [next, soonest] = [expected, fast].map((countIn) =>
      fewest((day) => day > lastDay && countIn(lastDay + 1, day) >= number, endDay, endDay),
    );
    return next === undefined
      ? [stay]
      : [stay, ...staysFrom(number, next - 1, Math.min(next, soonest ?? next) - 1)];
  };
  return (number, daysLeft) => staysFrom(number, daysLeft, daysLeft);
}

/** Returns a function that gives the most nodes that a component needs from one day to another. */
function peakCounter(
  described: Description,
  component: Component,
  forecast: Forecast,
): (from: number, to: number) => number {
  const counters = new Map<number, NodeCounter | undefined>();
  const counterFrom = (day: number) =>
    countersOf(described, withForecast(described.demand, forecast, day)).find(
      (one) => one.component === component,
    );
  return (from, to) =>
    cached(counters, from, counterFrom)?.count({ month: to / monthDays, end: 'mid' }) ??
    Number.POSITIVE_INFINITY;
}
