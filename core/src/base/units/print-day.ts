/** Prints days and months in words. */

import { type Message, message, tr } from '../messages/message';
import { type Day, monthNames } from './day';

const messages = {
  month: tr('{name} {year}'),
  day: tr('{day} {name} {year}'),
};

function partsOf(date: string) {
  const [year = '', number, day] = date.split('-');
  // Only translations use the month's number.
  return { year, number: Number(number), name: monthNames[Number(number) - 1] ?? '', day: Number(day ?? 1) };
}

/** Prints a day, such as `1 March 2027`. */
export function printDay(day: Day): Message {
  return message(messages.day, partsOf(day));
}

/** Prints the month of a day or of a text such as `2027-03`, as `March 2027`. */
export function printMonth(date: string): Message {
  return message(messages.month, partsOf(date));
}
