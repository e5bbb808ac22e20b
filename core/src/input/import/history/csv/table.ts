/** Recognises a CSV file with a column of times, and splits it into columns. */

import { type Message, message, type Template, tr } from '../../../../base/messages/message';
import { printBytes } from '../../../../base/units/print';
import { printDay } from '../../../../base/units/print-day';
import { type CsvDelimiter, splitCsv } from '../../tables/records';
import { type DateOrder, maxHistoryBytes } from '../history';
import { isSize } from './sizes';
import { clockPattern, isDate, readTimes } from './times';

// The file may be a sample of private rows, so no message quotes a cell.
const messages = {
  noTable: tr('The file has no column of times with rows of sizes beside it.'),
  tooLarge: tr(
    'A history may have up to {limit}, {cells} million cells and {columns} series. Export fewer days, or one value an hour.',
  ),
  badTime: tr('The time in this row cannot be read. Write it like 2027-03-01 or 2027-03-01 14:00.'),
  ambiguous: tr(
    'Is the date in this row {first} or {second}? No other row shows it. Add --date-order dmy if the day comes first, or --date-order mdy.',
  ),
  extraCells: tr(
    'This row has more cells than the header. If its numbers have commas, save the file with semicolons or quotes.',
  ),
  openQuote: tr('A quote in this row is not closed.'),
};

export const maxSeries = 2000;
const maxCells = 8e6;
const timeName =
  /^(?:date|time|date[ _/]?time|timestamp|ts|day|datum|zeit|fecha|日期|时间|日付)(?: ?[([（].*)?$/i;

/** A refusal of a history. `line` counts from 1, and `asks` names the option that would settle it. */
export interface HistoryProblem {
  readonly ok: false;
  readonly problem: Message;
  readonly line?: number;
  readonly asks?: 'dateOrder' | 'columns';
  /** The headers among which the user can choose. */
  readonly columns?: readonly string[];
}

export function problemAt(line: number | undefined, template: Template, args = {}): HistoryProblem {
  return { ok: false, problem: message(template, args), ...(line !== undefined && { line }) };
}

export const tooLarge = () =>
  problemAt(undefined, messages.tooLarge, {
    limit: printBytes(maxHistoryBytes, 'binary'),
    cells: maxCells / 1e6,
    columns: maxSeries,
  });

export interface TimeTable {
  readonly delimiter: string;
  /** The text above the header. */
  readonly title: string;
  /** The time of each row in seconds since 1970, and its line. */
  readonly seconds: readonly number[];
  readonly lines: readonly number[];
  /** The other columns. A column without a header has its number as its name. */
  readonly columns: readonly {
    readonly name: string;
    readonly number: number;
    readonly cells: readonly string[];
  }[];
}

interface Layout {
  readonly delimiter: CsvDelimiter;
  readonly timeColumn: number;
  /** -1 if the file has no header. */
  readonly headerRow: number;
  readonly firstRow: number;
}

function rowsOf(text: string, delimiter: CsvDelimiter): string[][] {
  // The parser takes quotes after a space as text.
  const cleaned = (cell: string) => (cell.includes('"') ? cell.replaceAll('"', '') : cell).trim();
  const plain = text.replace(/^\ufeff/, '').replace(/[０-９．]/g, (wide) => wide.normalize('NFKC'));
  return splitCsv(plain, delimiter, cleaned);
}

/** Finds the header of a column of times, or else the first row that begins with a date and has a size. */
function layoutOf(text: string): Layout | undefined {
  const head = text
    .slice(0, 65_536)
    .split(/\r\n?|\n/, 20)
    .join('\n');
  for (const delimiter of ['\t', ';', ','] as const) {
    const rows = head.includes(delimiter) ? rowsOf(head, delimiter) : [];
    const isHeader = (row: readonly string[]) =>
      row.length > 1 && row.slice(1).some(Boolean) && !row.some(isDate);
    for (const [index, row] of rows.entries()) {
      const named = row.findIndex((cell) => timeName.test(cell));
      // A table of a database may have a date too, but it usually begins with its key.
      if (
        named >= 0 &&
        isHeader(row) &&
        !/^(?!store).*(?:\b|_)id$/i.test(row[0] ?? '') &&
        hasSizes(rows.slice(index + 1), named)
      )
        return { delimiter, timeColumn: named, headerRow: index, firstRow: index + 1 };
      const timeColumn = row.findIndex(Boolean);
      if (isDate(row[timeColumn] ?? '') && row.slice(timeColumn + 1).some(isSize))
        return {
          delimiter,
          timeColumn,
          headerRow: rows.slice(0, index).findLastIndex(isHeader),
          firstRow: index,
        };
    }
  }
  return undefined;
}

/** Returns whether rows have figures beside their times, or nothing at all, as before a store's first day. */
function hasSizes(rows: readonly (readonly string[])[], timeColumn: number): boolean {
  const cells = rows.flatMap((row) => row.toSpliced(timeColumn, 1));
  return cells.some((cell) => /^\d/.test(cell)) || cells.every((cell) => /^(?:|null|undefined)$/.test(cell));
}

/** Returns whether a text that begins with `head` may be a history. */
export function looksLikeHistory(head: string): boolean {
  return !/\b(?:CREATE|INSERT|ALTER) |^\s*[{[]/i.test(head.slice(0, 4096)) && layoutOf(head) !== undefined;
}

/** Splits a history into columns. It skips blank rows, comments, repeated headers and rows such as `Average`. */
export function readTimeTable(text: string, order: DateOrder | undefined): TimeTable | HistoryProblem {
  if (text.length > maxHistoryBytes) return tooLarge();
  const layout = layoutOf(text);
  if (layout === undefined) return problemAt(undefined, messages.noTable);
  const { delimiter, timeColumn, headerRow, firstRow } = layout;
  if (countOf(text, delimiter) + Math.max(countOf(text, '\n'), countOf(text, '\r')) > maxCells)
    return tooLarge();
  const all = rowsOf(text, delimiter);
  const header = all[headerRow] ?? all[firstRow]?.map(() => '') ?? [];
  if (header.length > maxSeries + 1 || header.length * all.length > maxCells) return tooLarge();
  const [rows, lines]: [string[][], number[]] = [[], []];
  for (const [index, row] of all.entries()) {
    if (index < firstRow) continue;
    if (row.some((cell) => cell.length > 20 && /[\r\n]"?\d[\d/.-]{7}/.test(cell)))
      return problemAt(index + 1, messages.openQuote);
    const time = row[timeColumn] ?? '';
    const figure = time === '' ? /^\d/ : /\d/;
    const hasSize = row.some((cell, column) => column !== timeColumn && figure.test(cell));
    if (!hasSize || /^#|^\D+$/.test(time)) continue;
    if (row.slice(header.length).some(isSize)) return problemAt(index + 1, messages.extraCells);
    rows.push(row);
    lines.push(index + 1);
  }
  if (rows.length === 0) return problemAt(undefined, messages.noTable);
  // A spreadsheet may have the time of day in the next column.
  const timeWidth = clockPattern.exec(rows[0]?.[timeColumn + 1] ?? '')?.index === 0 ? 2 : 1;
  const seconds = readTimes(
    rows.map((row) => row.slice(timeColumn, timeColumn + timeWidth).join(' ')),
    order,
  );
  if (!Array.isArray(seconds)) {
    const [first, second] = seconds.readings.map((day) => printDay(day));
    return { ...problemAt(lines[seconds.index], messages.ambiguous, { first, second }), asks: 'dateOrder' };
  }
  const unread = seconds.findIndex(Number.isNaN);
  if (unread >= 0) return problemAt(lines[unread], messages.badTime);
  const columns = header
    .map((name, column) => ({
      name: name.replace(/\s+/g, ' ').slice(0, 200) || `#${column + 1}`,
      number: column + 1,
      cells: rows.map((row) => row[column] ?? ''),
    }))
    .toSpliced(timeColumn, timeWidth);
  const title = all
    .slice(0, headerRow < 0 ? firstRow : headerRow)
    .flat()
    .join(' ');
  return { delimiter, title, seconds, lines, columns };
}

function countOf(text: string, character: string): number {
  let count = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) count++;
  return count;
}
