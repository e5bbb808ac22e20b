/** The result of a query, in whichever form a client printed it. */

import type { Read } from '../inventory';
import type { Row } from '../terminal/block';

export interface Table {
  /** In lower case. */
  readonly columns: readonly string[];
  readonly rows: readonly { readonly cells: Row; readonly line: number }[];
}

/** The reader for a table with these columns; undefined where they are of no known table. */
export type ReaderFor = (columns: readonly string[]) => ((table: Table) => Read) | undefined;

/** Columns of free text, which may hold `|` and line breaks. */
export function isFreeText(column: string | undefined): boolean {
  return column === 'create table' || column === 'create view' || column === 'table_comment';
}

/** The number in the client's line `3 rows in set (0.01 sec)`. */
export function rowsInSet(text: string | undefined): number | undefined {
  const count = /^(\d+) rows? in set/.exec(text ?? '')?.[1];
  return count === undefined ? undefined : Number(count);
}

export function isBorder(text: string): boolean {
  return /^\+-[-+]*\+\s*$/.test(text);
}

/** A cell's value; undefined where it is absent, empty or NULL. */
export function cellOf(cells: Row, column: string): string | undefined {
  const value = cells.get(column)?.trim();
  return value === undefined || /^(?:|null|\(null\)|<null>|\\N)$/i.test(value) ? undefined : value;
}

/** A cell's number, also as a spreadsheet writes it: `12,000` or `3,3471E+11`. */
export function numberOf(cells: Row, column: string): number | undefined {
  const value = Number(
    cellOf(cells, column)
      ?.replace(/^\d{1,3}(?:,\d{3})+$/, (all) => all.replaceAll(',', ''))
      .replace(',', '.'),
  );
  return Number.isFinite(value) ? value : undefined;
}
