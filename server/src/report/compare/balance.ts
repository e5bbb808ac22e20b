/** Draws what an option buys and gives up, with the total by which its cost differs from today's. */

import { formatIn, type Language, sum, tr, trAs } from '#core/base';
import { type BalanceLine, printAddedCost } from '#core/model';
import { leftColumn, rightColumn } from '#core/present';
import { html, type Markup } from '../markup';
import { tableBlock } from '../screen/values';

const messages = {
  buy: trAs('balance', 'Buy'),
  giveUp: trAs('balance', 'Give up'),
  change: trAs('balance', 'Change'),
  kind: trAs('balance', 'Action'),
  item: trAs('balance', 'Machine or service'),
  count: tr('Count'),
  where: tr('Where'),
  monthly: tr('{currency} a month'),
  once: tr('{currency} once'),
  total: tr('Total'),
};

export const balanceStyle = `
.balance table { width: 100%; font-size: 13px; }
.balance th { white-space: nowrap; }
.balance :is(th, td):last-child { padding-right: 0; }
.balance.priced tbody tr:last-child > * { border-top: 1px solid var(--fg); font-weight: 650; }`;

/** Returns the table. A column that no line fills is left out. */
export function balanceTable(lines: readonly BalanceLine[], currency: string, language: Language): Markup {
  const format = formatIn(language);
  const costKeys = (['costPerMonth', 'costOnce'] as const).filter((key) => lines.some((line) => line[key]));
  const costsOf = (some: readonly BalanceLine[]) =>
    costKeys.map((key) => printAddedCost(sum(some.map((line) => line[key] ?? 0))));
  const isPriced = costKeys.length > 0;
  const rows = [
    ...lines.map((line) => [
      format(messages[line.kind]),
      line.count?.toString() ?? '',
      line.item,
      line.places ?? '',
      ...costsOf([line]),
    ]),
    ...(isPriced ? [[format(messages.total), '', '', '', ...costsOf(lines)]] : []),
  ];
  const columns = [
    leftColumn(format(messages.kind)),
    rightColumn(format(messages.count)),
    leftColumn(format(messages.item)),
    leftColumn(format(messages.where)),
    ...costKeys.map((key) =>
      rightColumn(format(key === 'costOnce' ? messages.once : messages.monthly, { currency })),
    ),
  ];
  const isFilled = (_: unknown, column: number) => rows.some((row) => row[column] !== '');
  const table = { columns: columns.filter(isFilled), rows: rows.map((row) => row.filter(isFilled)) };
  return html`<div class="scrolls balance${isPriced ? ' priced' : ''}">${tableBlock(table, { language, id: 'compare' })}</div>`;
}
