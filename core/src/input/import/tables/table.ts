/** Defines the result of an SQL query, independent of the format in which a client printed it. */

import type { InventoryResult } from '../inventory';
import type { TerminalRow } from '../terminal/block';

export interface PastedTable {
  /** The column names in lower case. */
  readonly columns: readonly string[];
  /** Each row has its cells by column name, and its line number in the pasted text. */
  readonly rows: readonly { readonly cells: TerminalRow; readonly line: number }[];
}

/**
 * Picks the reader for a table by its column names. A reader extracts the facts to import from the table. Returns
 * undefined if no reader knows these columns.
 */
export type ReaderFor = (columns: readonly string[]) => ((table: PastedTable) => InventoryResult) | undefined;

/** Returns whether a column holds free text, which may contain `|` and line breaks. */
export function isFreeText(column: string | undefined): boolean {
  return column === 'create table' || column === 'create view' || column === 'table_comment';
}

/** Returns the column with the values of a list of variables, such as `SHOW STATUS` prints, or undefined for another table. */
export function valueColumnOf(columns: readonly string[]): string | undefined {
  return columns.includes('variable_name')
    ? columns.find((column) => column === 'value' || column === 'variable_value')
    : undefined;
}

/** Returns whether a row is a variable whose value is text. Such a value may have line breaks, as a public key does. */
export function isTextVariable(cells: TerminalRow | undefined): boolean {
  const column = valueColumnOf([...(cells?.keys() ?? [])]);
  return column !== undefined && /^(?![\d.]*$)/.test(cells?.get(column) ?? '');
}

/** Returns the number in a client's line `3 rows in set (0.01 sec)` or `(3 rows)`, or undefined for any other line. */
export function rowsInSet(text: string | undefined): number | undefined {
  const count = /^\(?(\d+) rows?(?: in set|\)\s*$)/.exec(text ?? '')?.[1];
  return count === undefined ? undefined : Number(count);
}

export function isBorder(text: string): boolean {
  return /^\+-[-+]*\+\s*$/.test(text);
}

/** Returns whether a line only separates rows, as `|:--|--:|` of Markdown and `---+---` of DBeaver and psql do. */
export function isRule(text: string): boolean {
  return /^[-|+: ]+$/.test(text) && /-[ :]*[|+]/.test(text);
}

/** Returns whether a cell is empty or NULL, in the spelling of any client. */
export function isNull(text: string): boolean {
  return /^(?:|null|\(null\)|<null>|&lt;null&gt;|\[null\]|\\N)$/i.test(text);
}

/** Returns a cell's value, or undefined if it is missing, empty or NULL. */
export function cellOf(cells: TerminalRow, column: string): string | undefined {
  const value = cells.get(column)?.trim();
  return value === undefined || isNull(value) ? undefined : value;
}

export type DecimalMark = '.' | ',';

/**
 * Returns a cell's number, or undefined if it has none. Also accepts spreadsheet formats such as `12,000`, `1.234,5`
 * and `3,3471E+11`. `decimalMark` decides only what could be read in two ways, such as `1.250`.
 */
export function numberOf(
  cells: TerminalRow,
  column: string,
  decimalMark: DecimalMark = '.',
): number | undefined {
  const text = cellOf(cells, column) ?? '';
  const [, whole = '', mark, fraction] =
    /^([1-9]\d{0,2}([,.'\s])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/.exec(text) ?? [];
  const isGrouped =
    mark !== undefined && (mark !== decimalMark || text.length > '123.456'.length || fraction !== undefined);
  const value = Number(isGrouped ? `${whole.replace(/\D/g, '')}.${fraction ?? 0}` : text.replace(',', '.'));
  return text !== '' && Number.isFinite(value) ? value : undefined;
}
