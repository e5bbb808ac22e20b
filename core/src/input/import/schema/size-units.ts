/**
 * Detects table sizes that are not in bytes, because the user's query of information_schema.TABLES converted them to
 * KB, MB or GB.
 */

import { type Message, message, tr } from '../../../base/messages/message';
import { cellOf } from '../tables/table';
import type { TerminalRow } from '../terminal/block';
import { isCompressed, parseCount, rowTableName } from './size-cells';

const messages = {
  notBytes: tr(
    '{column} is not in bytes: the table {table} has {length} for {rows} rows. Select the column as it is, without dividing it.',
  ),
  fewBytes: tr(
    '{column} of the table {table} is only {length} for {rows} rows, so the size may be too small. Check that the column is in bytes, or run ANALYZE TABLE.',
  ),
};

/**
 * The size of the smallest plausible row: one INT. This catches sizes given in KB as long as the real rows are below 4
 * KB.
 */
const minRowBytes = 4;
/** Tables with fewer rows are not checked. Their statistics may be stale, and they are too small to change an answer. */
const minCheckedRows = 1000;

export interface UnitFault {
  /** True if most tables have fewer bytes than rows, which stale statistics cannot explain. */
  readonly isCertain: boolean;
  readonly row: TerminalRow;
  readonly problem: Message;
}

/** Reports the largest table that has too few bytes for its rows. Compressed tables are skipped. */
export function checkUnits(rows: readonly TerminalRow[]): UnitFault | undefined {
  const tables = rows
    .filter((row) => !isCompressed(row))
    .map((row) => {
      const numberIn = (column: string) => parseCount(cellOf(row, column));
      const [dataBytes, indexBytes] = [numberIn('data_length'), numberIn('index_length')];
      const meanRowBytes = numberIn('avg_row_length');
      return { row, rowCount: numberIn('table_rows') ?? 0, dataBytes, indexBytes, meanRowBytes };
    })
    .filter(({ rowCount }) => rowCount >= minCheckedRows)
    .sort((a, b) => b.rowCount - a.rowCount);
  const fault = (table: (typeof tables)[number], column: string, isCertain: boolean): UnitFault => {
    const { row, rowCount } = table;
    const args = {
      column: column.toUpperCase(),
      table: rowTableName(row),
      length: cellOf(row, column) ?? '',
      rows: rowCount,
    };
    return { isCertain, row, problem: message(isCertain ? messages.notBytes : messages.fewBytes, args) };
  };
  // The unit is certainly wrong if most tables have less than one byte for each row, which is impossible. Tables
  // without statistics do not count: for them TiDB reports 0 bytes, and InnoDB one page of 16 KiB.
  const [largestImpossible, ...otherImpossible] = tables.filter(
    ({ dataBytes, rowCount }) => dataBytes && dataBytes < rowCount && dataBytes !== 16_384,
  );
  if (largestImpossible !== undefined && (otherImpossible.length + 1) * 2 > tables.length)
    return fault(largestImpossible, 'data_length', true);
  // A table is suspicious if its bytes per row are below `minRowBytes`, or below 1 % of its AVG_ROW_LENGTH.
  const smallData = tables.find(
    ({ dataBytes, rowCount, meanRowBytes = 0 }) =>
      dataBytes !== undefined && dataBytes < rowCount * Math.max(minRowBytes, meanRowBytes / 100),
  );
  if (smallData !== undefined) return fault(smallData, 'data_length', false);
  // An index with less than one byte for each row is suspicious too. MyISAM reports one page of 1 KiB even for a
  // table without an index, so a multiple of 1024 is accepted.
  const smallIndex = tables.find(
    ({ indexBytes, rowCount }) => indexBytes && indexBytes < rowCount && indexBytes % 1024 !== 0,
  );
  return smallIndex && fault(smallIndex, 'index_length', false);
}
