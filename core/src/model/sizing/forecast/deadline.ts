/** Finds the first month that is short of something, and the last day that is not. */

import { fewest } from '../../../base/collections/fewest';
import { lazyFields } from '../../../base/collections/lazy-fields';
import type { Message } from '../../../base/messages/message';
import { type Day, monthDays } from '../../../base/units/day';
import { deadlineName } from '../../results/size/dates';
import type { Forecast } from './forecast';

/**
 * Returns the days from today to the last day that is not short. `month` is the first whole month that is short, and
 * `isShort` must stay true once it is. If today is short, the result is 0 or less, but not before the day of the figures.
 */
export function daysLeftUntil(
  isShort: (month: number) => boolean,
  month: number,
  { data, queries }: Forecast,
): number {
  let enough = month === 0 ? Math.min(data.firstDay, queries.firstDay) : Math.floor((month - 1) * monthDays);
  let short = Math.ceil(month * monthDays);
  while (short - enough > 1) {
    const middle = Math.floor((enough + short) / 2);
    if (isShort(middle / monthDays)) short = middle;
    else enough = middle;
  }
  return enough;
}

/** The first whole month that is short, and the days from today to the last day that is not. */
export interface FirstTime {
  readonly month: number;
  readonly daysLeft: number;
}

/** Returns the fields of a result for its first short time. It has `daysLeft` only if that time is after today. */
export function timeFields(time: FirstTime | undefined): {
  readonly month: number | null;
  readonly daysLeft?: number;
} {
  return time?.month ? { month: time.month, daysLeft: time.daysLeft } : { month: time?.month ?? null };
}

/** The limit of a search without a horizon: a century. */
const maxMonths = 1200;

/**
 * Returns the first time that is short, or undefined if no month up to `lastMonth` is. By default, the search begins at
 * `lastMonth`, because most limits are not reached by then. The day is searched only when it is read.
 */
export function firstTimeOf(
  isShort: (month: number) => boolean,
  forecast: Forecast,
  lastMonth?: number,
  likelyMonth = lastMonth ?? 0,
): FirstTime | undefined {
  const month = fewest(isShort, likelyMonth, lastMonth ?? maxMonths);
  return month === undefined
    ? undefined
    : lazyFields({ month: () => month, daysLeft: () => daysLeftUntil(isShort, month, forecast) });
}

/** Names the last time that is not short, rounded down. */
export function deadlineText({ daysLeft }: FirstTime, forecast: Forecast, today: Day | undefined): Message {
  return deadlineName(daysLeft, forecast.today ?? today);
}
