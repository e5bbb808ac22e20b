/** Words the times of an answer. A deadline is rounded down: to the day within three months, and else to its month. */

import { type Message, message, tr, trAs } from '../../../base/messages/message';
import { addDays, type Day, monthDays } from '../../../base/units/day';
import { printDay, printMonth } from '../../../base/units/print-day';

const messages = {
  month: tr('month {month}'),
  day: tr('day {day}'),
  now: trAs('deadline', 'now'),
  by: trAs('deadline', 'by {when}'),
  before: trAs('deadline', 'before {when}'),
};

/** A deadline within this many days is named by its day. */
const exactDays = 92;

/**
 * Returns the month that is `months` after `today`, such as `2027-03` for three months after `2026-12-25`. Returns
 * null if an argument is missing or the year exceeds 9999.
 */
export function dateAfter(today: Day | undefined, months: number | null): string | null {
  const yearAndMonth = /^(\d{4})-(\d\d)/.exec(today ?? '');
  if (yearAndMonth === null || months === null) return null;
  const monthsSinceYearZero = Number(yearAndMonth[1]) * 12 + Number(yearAndMonth[2]) - 1 + months;
  const year = Math.floor(monthsSinceYearZero / 12);
  return year > 9999 ? null : `${year}-${String((monthsSinceYearZero % 12) + 1).padStart(2, '0')}`;
}

/** Returns a month's name, such as `November 2027`, or `month 11` without a date. A deadline needs `deadlineName`. */
export function monthName({
  month,
  date,
}: {
  readonly month: number;
  readonly date: string | null;
}): Message {
  return date === null ? message(messages.month, { month }) : printMonth(date);
}

/** Names the time that is `days` after today, such as `6 January 2027` or `May 2027`. It follows “from” and “until”. */
export function deadlineName(days: number, today: Day | undefined): Message {
  if (today !== undefined) return (days <= exactDays ? printDay : printMonth)(addDays(today, days));
  return days <= exactDays
    ? message(messages.day, { day: days })
    : message(messages.month, { month: Math.floor(days / monthDays) });
}

/** Says when something is due that must happen within `days`: `now`, `by 6 January 2027` or `before May 2027`. */
export function dueText(days: number, today: Day | undefined): Message {
  if (days <= 0) return message(messages.now);
  const template = days <= exactDays || today === undefined ? messages.by : messages.before;
  return message(template, { when: deadlineName(days, today) });
}
