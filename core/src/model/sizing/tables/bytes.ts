/** Computes the sizes of a table's rows and indexes from what the plan says about the table. */

import { exactly, type Interval } from '../../../base/units/quantity';
import type { Table } from '../../../input/formats/plan/plan';
import { sumIntervals, times } from '../intervals';

/**
 * The size of an index entry: a key of 19 bytes, the indexed column, the row's id and the MVCC version. The range
 * reflects the column's size.
 */
export const indexEntryBytes: Interval = { low: 28, mid: 45, high: 80 };

/** The size of a row if no table gives one. */
export const typicalRowBytes: Interval = { low: 200, mid: 1000, high: 4000 };

/** The properties of a table's key that decide where its rows are stored. */
export interface TableKey {
  readonly primary?: { readonly value: string };
  readonly clustered?: { readonly value: boolean };
}

/**
 * Returns true if the primary key is clustered. AUTO_RANDOM needs a clustered key, and SHARD_ROW_ID_BITS an
 * unclustered one. Source: TiDB documentation, clustered-indexes.
 */
export function isClustered({ primary, clustered }: TableKey): boolean {
  if (primary?.value === 'shard_row_id') return false;
  return primary?.value === 'auto_random' || (clustered?.value ?? true);
}

/** Returns the number of indexes. A primary key that is not clustered counts as one more. */
export function indexCount(table: Table): number {
  return (table.indexes?.value ?? 0) + (isClustered(table) ? 0 : 1);
}

/** Returns the size of one row with its index entries, or undefined if the plan does not give it. */
export function indexedRowBytes(table: Table): Interval | undefined {
  if (table.row === undefined) return undefined;
  return sumIntervals([table.row.value, times(exactly(indexCount(table)), indexEntryBytes)]);
}

/**
 * Returns the size of one copy of a table's rows and indexes before compression, or undefined if the plan does not
 * give it.
 */
export function tableBytes(table: Table): Interval | undefined {
  if (table.size !== undefined) return table.size.value;
  const row = indexedRowBytes(table);
  return table.rows === undefined || row === undefined ? undefined : times(table.rows.value, row);
}

/**
 * Returns the table with the `rows` and `row` that give its `size`. A table with neither keeps an unknown size of a
 * row, and its rows are counted as typical ones.
 */
export function withRowsOfSize(table: Table): Table {
  const { size, rows, row } = table;
  if (size === undefined) return table;
  const indexBytes = indexCount(table) * indexEntryBytes.mid;
  const bytesPerRow = rows?.value.mid ? size.value.mid / rows.value.mid : 0;
  if (bytesPerRow > indexBytes)
    return {
      ...table,
      row: { ...size, value: { dimension: 'bytes', ...exactly(bytesPerRow - indexBytes) } },
    };
  const count = times(size.value, exactly(1 / ((row?.value.mid || typicalRowBytes.mid) + indexBytes)));
  return { ...table, rows: { ...size, value: { dimension: 'count', ...count } } };
}
