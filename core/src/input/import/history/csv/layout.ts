/** Finds the column of times of a CSV file, the row that names its columns, and its first row of values. */

import { remembered } from '../../../../base/collections/remembered';
import { type CsvDelimiter, splitCsv } from '../../tables/records';
import { meaningOf } from './meaning';
import { isSize, isUnit, unitOf } from './sizes';
import { isDate, isTime, isTimeName } from './times';

export type SheetRow = readonly string[];

export interface SheetLayout {
  readonly delimiter: CsvDelimiter;
  readonly timeColumn: number;
  /** -1 if the file has no header. */
  readonly nameRow: number;
  readonly firstRow: number;
}

export function rowsOf(text: string, delimiter: CsvDelimiter): string[][] {
  // The parser takes quotes after a space as text.
  const cleaned = (cell: string) => (cell.includes('"') ? cell.replaceAll('"', '') : cell).trim();
  const plain = text.replace(/^\ufeff/, '').replace(/[０-９．]/g, (wide) => wide.normalize('NFKC'));
  return splitCsv(plain, delimiter, cleaned);
}

/** Returns whether a text that begins with `head` may be a history. */
export function looksLikeHistory(head: string): boolean {
  return !/\b(?:CREATE|INSERT|ALTER) |^\s*[{[]/i.test(head.slice(0, 4096)) && layoutOf(head) !== undefined;
}

/** Returns the layout of a history, or undefined if the first lines of the text show none. */
export function layoutOf(text: string): SheetLayout | undefined {
  const head = text
    .slice(0, 65_536)
    .split(/\r\n?|\n/, 30)
    .join('\n');
  for (const delimiter of ['\t', ';', ','] as const) {
    const found = head.includes(delimiter) ? layoutOfRows(rowsOf(head, delimiter)) : undefined;
    if (found) return { delimiter, ...found };
  }
  return undefined;
}

const isHeader = (row: SheetRow) => row.length > 1 && row.slice(1).some(Boolean) && !row.some(isDate);

/** Returns whether a row has only units beside its label, as `Unit,GB,GB` has. */
export const isUnitRow = (row: SheetRow, timeColumn: number) =>
  row.every((cell, column) => column === timeColumn || cell === '' || isUnit(cell));

/** Finds a header above a column of times, or else the first row that begins with a date and has a size. */
function layoutOfRows(rows: readonly SheetRow[]): Omit<SheetLayout, 'delimiter'> | undefined {
  // A column that has only the name of a time is taken last, so that the refusal can name its row.
  let unread: Omit<SheetLayout, 'delimiter'> | undefined;
  const hasValues = remembered((row: SheetRow) => row.some(isSize) || row.some(isDate));
  for (const [index, row] of rows.entries()) {
    const first = row.findIndex(Boolean);
    if (isDate(row[first] ?? '') && row.slice(first + 1).some(isSize)) {
      const above = rows.slice(0, index);
      const names = above.findLastIndex((one) => isHeader(one) && !isUnitRow(one, first));
      const nameRow = names < 0 ? above.findLastIndex(isHeader) : names;
      return unread?.timeColumn === first ? unread : { timeColumn: first, nameRow, firstRow: index };
    }
    // A table of a database may have a date too, but it usually begins with its key.
    if (!isHeader(row) || /^(?!store).*(?:\b|_)id$/i.test(row[0] ?? '')) continue;
    const start = rows.findIndex((one, at) => at > index && hasValues(one));
    const values = start < 0 ? [] : rows.slice(start);
    const named = [...row.keys()].filter((column) => isTimeName(row[column] ?? ''));
    const timeColumn =
      finestOf(named, row, values) ?? (start === index + 1 ? datedBesideSizes(row, values[0]) : undefined);
    const column = timeColumn ?? named[0];
    if (column === undefined || !hasSizes(rows.slice(index + 1), column)) continue;
    const firstRow = rows.findIndex(
      (one, at) => at > index && (at === start || /^\d|\d\d/.test(one[column] ?? '')),
    );
    const layout = { timeColumn: column, nameRow: index, firstRow: firstRow < 0 ? index + 1 : firstRow };
    // A title may have a word such as `Month` too, but then a later row names the same column.
    const isTitle = rows
      .slice(index + 1, firstRow)
      .some((one) => isHeader(one) && isTimeName(one[column] ?? ''));
    if (isTitle) continue;
    if (timeColumn !== undefined) return layout;
    unread ??= layout;
  }
  return unread;
}

/** Returns the column with the most times. Of `Month` and `Date` with as many, that is `Date`. */
function finestOf(
  columns: readonly number[],
  header: SheetRow,
  values: readonly SheetRow[],
): number | undefined {
  const scoreOf = (column: number) => {
    const { size } = new Set(values.map((row) => row[column] ?? '').filter(isTime));
    return size > 0 && /date|日期/i.test(header[column] ?? '') ? size + 0.5 : size;
  };
  return columns.filter(scoreOf).sort((a, b) => scoreOf(b) - scoreOf(a))[0];
}

/** Returns a column of dates with any name, if the name of another column shows that the file has sizes. */
function datedBesideSizes(header: SheetRow, first: SheetRow = []): number | undefined {
  const column = first.findIndex((cell, at) => at > 0 && header[at] && isDate(cell));
  const namesSizes = (name: string, at: number) =>
    isSize(first[at] ?? '') && ((unitOf(name) ?? 'B') !== 'B' || meaningOf([name]).measure === 'used');
  return column > 0 && !isDate(first[0] ?? '') && header.some(namesSizes) ? column : undefined;
}

/** Returns whether rows have figures beside their times, or nothing at all, as before a store's first day. */
function hasSizes(rows: readonly SheetRow[], timeColumn: number): boolean {
  const cells = rows.flatMap((row) => row.toSpliced(timeColumn, 1));
  return cells.some((cell) => /^\d/.test(cell)) || cells.every((cell) => /^(?:|null|undefined)$/.test(cell));
}
