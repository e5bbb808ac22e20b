/** Detects table sizes that a query converted from bytes to KB, MB or GB. */

import { type Message, message, tr } from '../../../base/messages/message';
import { cellOf } from '../tables/table';
import type { Row } from '../terminal/block';
import { countOf, isCompressed, nameOf } from './size-cells';

const messages = {
  notBytes: tr(
    '{column} is not in bytes: the table {table} has {length} for {rows} rows. Select the column as it is, without dividing it.',
  ),
  fewBytes: tr(
    '{column} of the table {table} is only {length} for {rows} rows, so the size may be too small. Check that the column is in bytes, or run ANALYZE TABLE.',
  ),
};

/** The smallest plausible row, which is one INT. Lengths in KB give less than this for all rows below 4 KB. */
const rowBytesLeast = 4;
/** The fewest rows of a table that is checked. Stale statistics of a smaller table change no answer. */
const rowsLeast = 1000;

export interface UnitFault {
  /** True if most tables have fewer bytes than rows, which stale statistics cannot explain. */
  readonly isCertain: boolean;
  readonly row: Row;
  readonly problem: Message;
}

/** Reports the largest table that has too few bytes for its rows. Compressed tables are skipped. */
export function checkUnits(rows: readonly Row[]): UnitFault | undefined {
  const tables = rows
    .filter((row) => !isCompressed(row))
    .map((row) => {
      const count = (column: string) => countOf(cellOf(row, column));
      const [data, index, mean] = [count('data_length'), count('index_length'), count('avg_row_length')];
      return { row, count: count('table_rows') ?? 0, data, index, mean };
    })
    .filter(({ count }) => count >= rowsLeast)
    .sort((a, b) => b.count - a.count);
  const fault = (table: (typeof tables)[number], column: string, isCertain: boolean): UnitFault => {
    const { row, count } = table;
    const args = {
      column: column.toUpperCase(),
      table: nameOf(row),
      length: cellOf(row, column) ?? '',
      rows: count,
    };
    return { isCertain, row, problem: message(isCertain ? messages.notBytes : messages.fewBytes, args) };
  };
  // TiDB reports 0 until a table is analysed, and InnoDB one page.
  const [impossible, ...more] = tables.filter(({ data, count }) => data && data < count && data !== 16_384);
  if (impossible !== undefined && (more.length + 1) * 2 > tables.length)
    return fault(impossible, 'data_length', true);
  const small = tables.find(
    ({ data, count, mean = 0 }) => data !== undefined && data < count * Math.max(rowBytesLeast, mean / 100),
  );
  if (small !== undefined) return fault(small, 'data_length', false);
  // MyISAM reports one page of index even for a table without an index.
  const smallIndex = tables.find(({ index, count }) => index && index < count && index % 1024 !== 0);
  return smallIndex && fault(smallIndex, 'index_length', false);
}
