/** Gives a plan's forecast as the used space of all TiKV, so that it can be compared with a history. */

import { type Day, daysBetween, monthDays } from '../../../base/units/day';
import type { Interval } from '../../../base/units/quantity';
import type { Demand } from '../demand';
import { atEachEnd, type IntervalEnd } from '../intervals';
import { partlyScaled } from './growing';

export interface ExpectedSpace {
  readonly bytes: Interval;
  /** Bytes a day, without the events. */
  readonly growth: Interval;
  /** The days since the figures were true. It is negative if they are of a later day. */
  readonly age: number;
}

/** Returns the used space on the day of the figures, or undefined unless the files give an amount in bytes. */
export function statedSpaceOf({ sheet }: Demand): Interval | undefined {
  const stored = sheet.value('stored_copies');
  return stored?.mid && sheet.value('data')?.mid ? stored : undefined;
}

/** Returns the forecast for a day, or undefined unless the plan has a growth and an amount in bytes. */
export function usedSpaceOn(demand: Demand, day: Day): ExpectedSpace | undefined {
  const [{ sheet, forecast }, stored] = [demand, statedSpaceOf(demand)];
  if (!stored || !forecast.rates.growth) return undefined;
  const { at, trend, firstDay } = forecast.data;
  const days = daysBetween(forecast.today ?? day, day);
  const bytesOf = (series: typeof at, later: number, end: IntervalEnd) =>
    stored[end] *
    partlyScaled(sheet, 'stored', series((Math.max(days, firstDay) + later) / monthDays, end), end);
  return {
    bytes: atEachEnd((end) => Number(bytesOf(at, 0, end).toPrecision(9))),
    growth: atEachEnd((end) => Math.round(bytesOf(trend, 1, end) - bytesOf(trend, 0, end))),
    age: days - firstDay,
  };
}
