/** Prints days and months in words. */

import { type Message, message, tr } from '../messages/message';
import { type Day, monthNames } from './day';

const messages = {
  month: tr('{name} {year}'),
  dayOfYear: tr('{day} {name}'),
  day: tr('{day} {name} {year}'),
};

function partsOf(date: string) {
  const [year = '', number, day] = date.split('-');
  // Only translations use the month's number.
  return { year, number: Number(number), name: monthNames[Number(number) - 1] ?? '', day: Number(day ?? 1) };
}

/** Prints a day, such as `1 March 2027`. The year is left out if it is that of `known`, a day that the reader has seen. */
export function printDay(day: Day, known?: Day): Message {
  return message(known?.slice(0, 4) === day.slice(0, 4) ? messages.dayOfYear : messages.day, partsOf(day));
}

/** Prints the month of a day or of a text such as `2027-03`, as `March 2027`. */
export function printMonth(date: string): Message {
  return message(messages.month, partsOf(date));
}
