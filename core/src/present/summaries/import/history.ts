/** Builds the part of an import's summary that shows the history, beside the last forecast if there was one. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { byteUnitOf, printBytes, printNumber } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import type { Interval } from '../../../base/units/quantity';
import type { ImportedHistory } from '../../../model/results/import-result';
import type { SummaryFigure, Table } from '../../summary';
import { leftColumn } from '../parts';

const messages = {
  expected: tr('Expected'),
  found: tr('Found'),
  used: tr('Used on {day}'),
  growth: tr('Growth a day'),
  limit: tr('Limit reached'),
  range: tr('{mid} ({low} to {high})'),
  unknown: tr('unknown'),
};

export function historySummary(
  { to, lastBytes, growth, limit, expected }: ImportedHistory,
  language: Language,
): { figures: SummaryFigure[]; table?: Table } {
  const format = formatIn(language);
  const print = (range: Interval, digits: number) => {
    const { size, symbol } = byteUnitOf(Math.abs(range.mid || range.high), 'decimal');
    // The plan file has three digits, and other screens round those.
    const [low = '', mid, high = ''] = [range.low, range.mid, range.high].map((bytes) =>
      printNumber(Number(Number((bytes / size).toPrecision(3)).toPrecision(digits))),
    );
    return low === high ? `${mid} ${symbol}` : format(messages.range, { mid: `${mid} ${symbol}`, low, high });
  };
  const rows = [
    {
      label: format(messages.used, { day: printDay(to, to) }),
      before: expected && print(expected.bytes, 3),
      text: printBytes(lastBytes),
    },
    {
      label: format(messages.growth),
      before: expected && print(expected.growth, 2),
      text: growth ? print(growth, 2) : format(messages.unknown),
    },
    ...(limit ? [{ label: format(messages.limit), before: expected?.limit, text: limit }] : []),
  ];
  if (!expected?.course) return { figures: rows.map(({ label, text }) => ({ label, text })) };
  const columns = ['', format(messages.expected), format(messages.found)].map((title) => leftColumn(title));
  return {
    figures: [],
    table: { columns, rows: rows.map(({ label, before, text }) => [label, before ?? '', text]) },
  };
}
