/** Finds the day of a deadline, once a search over months has found its month. */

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

/** Returns the field `daysLeft` of a result, which it has only if its first short `month` is after today. */
export function daysLeftField(
  isShort: (month: number) => boolean,
  month: number | null,
  forecast: Forecast,
): { readonly daysLeft?: number } {
  return month ? { daysLeft: daysLeftUntil(isShort, month, forecast) } : {};
}

/** The limit of a search without a horizon: a century. */
const maxMonths = 1200;

/**
 * Returns the first whole month that is short, and the days left. Undefined if no month up to `lastMonth` is. The search
 * begins at `lastMonth` if there is one, because most limits are not reached by then.
 */
export function firstTimeOf(
  isShort: (month: number) => boolean,
  forecast: Forecast,
  lastMonth?: number,
): { readonly month: number; readonly daysLeft: number } | undefined {
  const month = fewest(isShort, lastMonth ?? 0, lastMonth ?? maxMonths);
  return month === undefined
    ? undefined
    : lazyFields({ month: () => month, daysLeft: () => daysLeftUntil(isShort, month, forecast) });
}

/** Names the last time that is not short, rounded down. `month` is the first whole month that is. */
export function deadlineText(
  isShort: (month: number) => boolean,
  month: number,
  forecast: Forecast,
  today: Day | undefined,
): Message {
  return deadlineName(daysLeftUntil(isShort, month, forecast), forecast.today ?? today);
}
