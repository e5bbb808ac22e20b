/** Reads calendar days as people write them, and counts with them. A day has no time and no time zone. */

import { daySeconds } from './factors';

/** A day in ISO format, such as `2027-03-01`. Such texts sort by date. */
export type Day = string;

/** The length of a month in days. Horizons and monthly figures count in such months. */
export const monthDays = 365 / 12;

const dayMs = daySeconds * 1000;

/** Returns the day, in UTC, of a time in milliseconds since 1970. */
export function dayAt(epochMs: number): Day {
  return new Date(epochMs).toISOString().slice(0, 10);
}

/** Returns the day that is a whole number of `days` later, or earlier if that is negative. */
export function addDays(day: Day, days: number): Day {
  return dayAt(Date.parse(day) + days * dayMs);
}

/** Returns the number of days from one day to another. It is negative if `to` is earlier. */
export function daysBetween(from: Day, to: Day): number {
  return Math.round((Date.parse(to) - Date.parse(from)) / dayMs);
}

export const monthNames =
  'January February March April May June July August September October November December'.split(' ');

/** Other years are slips, such as `0227` or `20277`. */
export const [firstYear, lastYear] = [2000, 2199];

/**
 * Returns the days that a text can mean: none if it is no date, and two for a text such as `01/03/2027`, of which the
 * first has the day before the month. A time of day after the date is ignored.
 */
export function readingsOfDay(text: string): Day[] {
  const date = text
    .normalize('NFKC')
    .trim()
    .replace(/[T\s]\s*\d{1,2}:\d\d[\d:.\sZ+-]*$/, '')
    .replace(/(?<=\d)(?:st|nd|rd|th)\b/i, '');
  const parts = (/^(\d{4})(\d\d)(\d\d)$/.exec(date)?.slice(1) ?? date.split(/[\s\-/.,年月日号]+/)).filter(
    Boolean,
  );
  const [first = '', second = '', third = ''] = parts;
  if (parts.length !== 3) return [];
  const readings = /^\d{4}$/.test(first)
    ? [dayOf(first, second, third)]
    : [dayOf(third, second, first), dayOf(third, first, second)];
  return [...new Set(readings.flatMap((day) => day ?? []))];
}

/** Returns the day with these parts, or undefined if the calendar has none. The month is a number or an English name. */
function dayOf(year: string, month: string, dayOfMonth: string): Day | undefined {
  const isNamed = (name: string) => month.length >= 3 && name.toLowerCase().startsWith(month.toLowerCase());
  const monthIndex = /^\d\d?$/.test(month) ? Number(month) - 1 : monthNames.findIndex(isNamed);
  if (!/^\d{4}$/.test(year) || !/^\d\d?$/.test(dayOfMonth)) return undefined;
  const date = new Date(Date.UTC(Number(year), monthIndex, Number(dayOfMonth)));
  const isInRange = Number(year) >= firstYear && Number(year) <= lastYear;
  return isInRange && date.getUTCMonth() === monthIndex ? dayAt(date.getTime()) : undefined;
}
