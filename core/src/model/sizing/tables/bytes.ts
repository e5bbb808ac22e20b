/** Computes the sizes of a table's rows and indexes from what the plan says about the table. */

import { sum } from '../../../base/collections/sum';
import { exactly, type Interval } from '../../../base/units/quantity';
import type { PlannedTable } from '../../../input/formats/plan/plan';
import { sumIntervals, times } from '../intervals';

/**
 * The size of an index entry as Regions count it, with its padded key and its MVCC version. `low` and `mid` are the
 * least and the median of 16 tables that were encoded as TiKV does. `high` is assumed; an index of UUIDs took 351.
 */
export const indexEntryBytes: Interval = { low: 67, mid: 117, high: 208 };

/** The part of an index entry that compresses like a row. The rest repeats its neighbour, and takes almost no disk. */
export const indexPayloadBytes = 45;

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
export function indexCount(table: PlannedTable): number {
  return (table.indexes?.value ?? 0) + (isClustered(table) ? 0 : 1);
}

/** Returns the size of one row with its index entries, or undefined if the plan does not give it. */
export function indexedRowBytes(table: PlannedTable): Interval | undefined {
  if (table.row === undefined) return undefined;
  return sumIntervals([table.row.value, times(exactly(indexCount(table)), indexEntryBytes)]);
}

/**
 * Returns the size of one copy of a table's rows and indexes before compression, or undefined if the plan does not
 * give it.
 */
export function tableBytes(table: PlannedTable): Interval | undefined {
  if (table.size !== undefined) return table.size.value;
  const row = indexedRowBytes(table);
  return table.rows === undefined || row === undefined ? undefined : times(table.rows.value, row);
}

/**
 * Returns the table with the `rows` and `row` that give its `size`. A table with neither keeps an unknown size of a
 * row, and its rows are counted as typical ones.
 */
export function withRowsOfSize(table: PlannedTable): PlannedTable {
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

/** Returns the bytes that `tableBytes` counts for a table's index entries beyond their payload. */
export function indexOverheadBytes(table: PlannedTable): number {
  const entries = table.size === undefined ? (table.rows?.value.mid ?? 0) * indexCount(table) : 0;
  return entries * (indexEntryBytes.mid - indexPayloadBytes);
}

/** Returns a mean size over all rows of the tables, or undefined if no table gives one. */
export function meanOverRows(
  tables: readonly PlannedTable[],
  bytesOf: (table: PlannedTable) => Interval | undefined,
): Interval | undefined {
  const sized = tables.flatMap((table) => {
    const bytes = bytesOf(table);
    return bytes === undefined ? [] : [{ rows: table.rows?.value.mid ?? 1, bytes }];
  });
  const totalRows = sum(sized.map(({ rows }) => rows));
  return totalRows > 0
    ? sumIntervals(sized.map(({ rows, bytes }) => times(bytes, exactly(rows / totalRows))))
    : undefined;
}
