/** Reads the cells of a row of information_schema.TABLES. */

import { cellOf } from '../tables/table';
import type { TerminalRow } from '../terminal/block';

const maxListedNames = 5;

/** Returns `database.table`, or only the table if the row has no database. */
export function rowTableName(row: TerminalRow): string {
  const [database, table] = [cellOf(row, 'table_schema'), row.get('table_name') || 'NULL'];
  return database === undefined ? table : `${database}.${table}`;
}

/** Returns the first few names, for a message. */
export function abbreviateNames(names: readonly string[]): string {
  return names.slice(0, maxListedNames).join(', ') + (names.length > maxListedNames ? ', …' : '');
}

/**
 * Parses a count, also in spreadsheet formats such as `3,3471E+11`, `1.234.567` and `412,00`. Returns NaN if it is
 * invalid, and undefined for a missing cell.
 */
export function parseCount(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  // Match digits with thousands separators, and an optional fraction of zeros: `1,234,567` or `1.234,00`.
  const groupedDigits = /^(\d{1,3}([,.'\s])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,]0+)?$/.exec(text)?.[1];
  if (groupedDigits !== undefined) return Number(groupedDigits.replace(/\D/g, ''));
  const count = /^\d+(?:[.,]0+|(?:[.,]\d+)?E\+?\d+)?$/i.test(text)
    ? Number(text.replace(',', '.'))
    : Number.NaN;
  return count <= 1e18 ? Math.round(count) : Number.NaN;
}

/** Returns whether a table's format or engine compresses its data. */
export function isCompressed(row: TerminalRow): boolean {
  return ['row_format', 'create_options', 'engine'].some((column) =>
    /compress|rocksdb|tokudb|archive/i.test(cellOf(row, column) ?? ''),
  );
}
