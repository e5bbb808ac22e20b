/** Builds the table of the dated orders, which the terminal, the tab *Capacity* and the purchase request share. */

import { formatIn, type Language, render, type Template, tr, trAs } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { addDays, daysBetween } from '../../../base/units/day';
import { printNumber } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import type { PurchaseLine } from '../../../model/results/remedy';
import { resourceNames } from '../../../model/results/resource';
import { deadlineName, dueText } from '../../../model/results/size/dates';
import type { SizeResult } from '../../../model/results/size-result';
import type { Table } from '../../summary';
import { leftColumn, rightColumn } from '../parts';

const headings = {
  order: trAs('when to order', 'Order'),
  what: trAs('to order', 'What'),
  cause: trAs('cause of a purchase', 'For'),
  needed: tr('Needed'),
  fast: tr('With fast growth'),
  cost: tr('{currency} a month'),
};

const messages = {
  since: tr('since {when}'),
  until: tr('until {when}'),
  onlyUntil: tr('The nodes for “{event}” are needed only until {when}.'),
  fast: tr('With fast growth, some orders are needed earlier.'),
  fastOrder: tr('What you order {due} is then needed from {when}.'),
  inAll: tr('{cost} in all'),
};

/**
 * Returns one row for each purchase, or undefined without any. A column that no row fills is left out.
 */
export function ordersTable(
  purchases: readonly PurchaseLine[],
  { today, currency = 'USD' }: Pick<SizeResult, 'today' | 'currency'>,
  language: Language,
): Table | undefined {
  const format = formatIn(language);
  const due = (days: number) => render(dueText(days, today), language);
  const named = (days: number) => render(deadlineName(days, today), language);
  // The reason above the table names a cause that all purchases share.
  const hasCauses = new Set(purchases.map(({ resource }) => resource)).size > 1;
  const rows = purchases.map((purchase) => {
    const { what, resource, daysLeft, daysToOrder, earliest, costPerMonth, costInAll } = purchase;
    const fewestDays = today && earliest ? daysBetween(today, earliest) : daysLeft;
    const cost = costPerMonth === null ? '' : `+${printNumber(costPerMonth)}`;
    const needed = neededText(purchase, today, language);
    const { event, until, neededBy } = purchase;
    const end =
      event && until && format(messages.onlyUntil, { event, when: printDay(until, neededBy ?? undefined) });
    const fast = named(fewestDays);
    const sentence = format(messages.fastOrder, { due: due(daysToOrder), when: fast });
    return {
      order: due(daysToOrder),
      what,
      cause: hasCauses && resource ? format(resourceNames[resource]) : '',
      needed: event && end ? { text: needed, narrow: { text: event, sentence: end } } : needed,
      fast: fewestDays < daysLeft ? { text: fast, narrow: { text: '', sentence } } : '',
      cost: costInAll === undefined ? cost : format(messages.inAll, { cost: printNumber(costInAll) }),
    };
  });
  const keys = (['order', 'what', 'cause', 'needed', 'fast', 'cost'] as const).filter((key) =>
    rows.some((row) => row[key] !== ''),
  );
  const titleOf = (heading: Template) => format(heading, { currency });
  if (rows.length === 0) return undefined;
  return {
    columns: keys.map((key) => ({
      ...(key === 'cost' ? rightColumn : leftColumn)(titleOf(headings[key])),
      ...(key === 'fast' && { narrow: { text: '', sentence: format(messages.fast) } }),
    })),
    rows: rows.map((row, index) =>
      keys.map((key) => (index === 0 && key === 'order' ? { text: row[key], isStrong: true } : row[key])),
    ),
  };
}

/** Says when a purchase is needed, for which event and until when. It is empty if the day to order says all. */
function neededText(
  { daysLeft, daysToOrder, neededBy, until, event }: PurchaseLine,
  today: string | undefined,
  language: Language,
): string {
  const format = formatIn(language);
  const when = deadlineName(daysLeft, today);
  const start = daysLeft < 0 ? format(messages.since, { when }) : render(when, language);
  const end = until && format(messages.until, { when: printDay(until, neededBy ?? undefined) });
  if (!event && !end) return daysToOrder < daysLeft || daysLeft < 0 ? start : '';
  // An event begins on the day after the last one on which the nodes are enough.
  const firstDay = neededBy ? render(printDay(addDays(neededBy, 1)), language) : start;
  return [event ?? start, end || firstDay].join(punctuation(language).comma);
}

/** Returns true if the table says more than a headline with the first order does. */
export function hasSchedule(purchases: readonly PurchaseLine[]): boolean {
  return purchases.some(
    ({ daysLeft, daysToOrder, neededBy, earliest, until, event }) =>
      Math.max(0, daysLeft) !== Math.max(0, purchases[0]?.daysLeft ?? 0) ||
      (daysLeft > 0 && daysToOrder < daysLeft) ||
      earliest !== neededBy ||
      Boolean(until ?? event),
  );
}
