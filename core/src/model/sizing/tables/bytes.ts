import { exactly, type Interval } from '../../../base/units/quantity';
import type { Table } from '../../../input/formats/plan/plan';
import { add, times } from '../intervals';

/** An entry of an index: a key of 19 bytes, a column, the handle, the version. Bounds are of the column. */
export const indexEntryBytes: Interval = { low: 28, mid: 45, high: 80 };

/** What decides where the rows of a table go. */
export interface TableKey {
  readonly primary?: { readonly value: string };
  readonly clustered?: { readonly value: boolean };
}

/** AUTO_RANDOM needs a clustered primary key, SHARD_ROW_ID_BITS one that is not. Source: TiDB documentation, clustered-indexes. */
export function isClustered({ primary, clustered }: TableKey): boolean {
  if (primary?.value === 'shard_row_id') return false;
  return primary?.value === 'auto_random' || (clustered?.value ?? true);
}

/** A primary key that is not clustered is one more index. */
export function indexCount(table: Table): number {
  return (table.indexes?.value ?? 0) + (isClustered(table) ? 0 : 1);
}

/** One row with its index entries; undefined where the plan does not say it. */
export function indexedRowBytes(table: Table): Interval | undefined {
  if (table.row === undefined) return undefined;
  return add([table.row.value, times(exactly(indexCount(table)), indexEntryBytes)]);
}

/** Rows and indexes of a table, one copy before compression; undefined where the plan does not say it. */
export function tableBytes(table: Table): Interval | undefined {
  const row = indexedRowBytes(table);
  return table.rows === undefined || row === undefined ? undefined : times(table.rows.value, row);
}
