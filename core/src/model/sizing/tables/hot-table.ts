import { sum } from '../../../base/collections/sum';
import { isClustered, type TableKey } from './bytes';
import type { SizedTable } from './regions';

export interface HotTable extends SizedTable {
  /** Of all writes: as much as the table has of the tables' data, all of them taken to be inserts. */
  readonly share: number;
}

/** The tables whose inserts all go to their last Region, the largest first. */
export function hotTables(tables: readonly SizedTable[]): HotTable[] {
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  const all = sum(tables.map(bytesOf));
  // Each partition has a last Region of its own.
  const shareOf = (one: SizedTable) =>
    (all > 0 ? bytesOf(one) / all : 1 / tables.length) / (one.table.partitions?.value ?? 1);
  return tables
    .filter(({ table }) => shardsOf(table) === 1)
    .map((one) => ({ ...one, share: shareOf(one) }))
    .sort((a, b) => b.share - a.share);
}

/**
 * The places in a partition where its rows arrive with rising keys; undefined where keys are random. Without a clustered
 * primary key, rows are stored by _tidb_rowid, which rises whatever the primary key is. AUTO_RANDOM has 5 shard bits by
 * default; for SHARD_ROW_ID_BITS, 4 are assumed.
 */
export function shardsOf(table: TableKey): number | undefined {
  const primary = table.primary?.value;
  if (!isClustered(table)) return primary === 'shard_row_id' ? 16 : 1;
  if (primary === 'auto_random') return 32;
  return primary === 'auto_increment' || primary === 'sequential' ? 1 : undefined;
}
