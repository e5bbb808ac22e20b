/** Converts a number of months from now into a calendar month. */
import { localized, type Message, message, tr, type Wording } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';

/**
 * Returns the month that is `months` after `today`, such as `2027-03` for three months after `2026-12-25`. Returns
 * null if an argument is missing or the year exceeds 9999.
 */
export function dateAfter(today: string | undefined, months: number | null): string | null {
  const yearAndMonth = /^(\d{4})-(\d\d)/.exec(today ?? '');
  if (yearAndMonth === null || months === null) return null;
  const monthsSinceYearZero = Number(yearAndMonth[1]) * 12 + Number(yearAndMonth[2]) - 1 + months;
  const year = Math.floor(monthsSinceYearZero / 12);
  return year > 9999 ? null : `${year}-${String((monthsSinceYearZero % 12) + 1).padStart(2, '0')}`;
}

/** Returns the date in brackets, to follow a number of months in a sentence. */
export function dateRemark(date: string | null): Wording {
  return date === null ? '' : localized((language) => punctuation(language).remark(date));
}

const monthNames = 'January February March April May June July August September October November December';

const messages = {
  undated: tr('month {month}'),
  dated: tr('{name} {year}'),
};

/** Returns a month's name, such as `November 2027`, or `month 11` without a date. */
export function monthName({
  month,
  date,
}: {
  readonly month: number;
  readonly date: string | null;
}): Message {
  if (date === null) return message(messages.undated, { month });
  const number = Number(date.slice(5));
  return message(messages.dated, {
    year: date.slice(0, 4),
    // Only translations use the month's number.
    number,
    name: monthNames.split(' ')[number - 1] ?? '',
  });
}
