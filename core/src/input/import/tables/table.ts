/** Defines the result of an SQL query, independent of the format in which a client printed it. */

import type { ImportResult } from '../inventory';
import type { Row } from '../terminal/block';

export interface Table {
  /** The column names in lower case. */
  readonly columns: readonly string[];
  /** Each row has its cells by column name, and its line number in the pasted text. */
  readonly rows: readonly { readonly cells: Row; readonly line: number }[];
}

/**
 * Picks the reader for a table by its column names. A reader extracts the facts to import from the table. Returns
 * undefined if no reader knows these columns.
 */
export type ReaderFor = (columns: readonly string[]) => ((table: Table) => ImportResult) | undefined;

/** Returns whether a column holds free text, which may contain `|` and line breaks. */
export function isFreeText(column: string | undefined): boolean {
  return column === 'create table' || column === 'create view' || column === 'table_comment';
}

/** Returns the number in the client's line `3 rows in set (0.01 sec)`, or undefined for any other line. */
export function rowsInSet(text: string | undefined): number | undefined {
  const count = /^(\d+) rows? in set/.exec(text ?? '')?.[1];
  return count === undefined ? undefined : Number(count);
}

export function isBorder(text: string): boolean {
  return /^\+-[-+]*\+\s*$/.test(text);
}

/** Returns a cell's value, or undefined if it is missing, empty or NULL. */
export function cellOf(cells: Row, column: string): string | undefined {
  const value = cells.get(column)?.trim();
  return value === undefined || /^(?:|null|\(null\)|<null>|\\N)$/i.test(value) ? undefined : value;
}

/**
 * Returns a cell's number, or undefined if it has none. Also accepts spreadsheet formats such as `12,000` and
 * `3,3471E+11`.
 */
export function numberOf(cells: Row, column: string): number | undefined {
  const value = Number(
    cellOf(cells, column)
      ?.replace(/^\d{1,3}(?:,\d{3})+$/, (groupedDigits) => groupedDigits.replaceAll(',', ''))
      .replace(',', '.'),
  );
  return Number.isFinite(value) ? value : undefined;
}
