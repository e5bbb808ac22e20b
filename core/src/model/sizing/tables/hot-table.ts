import { sum } from '../../../base/collections/sum';
import { isClustered, type TableKey } from './bytes';
import type { SizedTable } from './regions';

export interface HotTable extends SizedTable {
  /**
   * The fraction of all writes that one hot Region receives. Writes are assumed to be inserts, in proportion to the
   * table's size.
   */
  readonly share: number;
}

/** Returns the tables whose inserts all arrive in their last Region, largest share first. */
export function hotTables(tables: readonly SizedTable[]): HotTable[] {
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  const all = sum(tables.map(bytesOf));
  // Each partition has its own last Region.
  const shareOf = (one: SizedTable) =>
    (all > 0 ? bytesOf(one) / all : 1 / tables.length) / (one.table.partitions?.value ?? 1);
  return tables
    .filter(({ table }) => shardsOf(table) === 1)
    .map((one) => ({ ...one, share: shareOf(one) }))
    .sort((a, b) => b.share - a.share);
}

/**
 * Returns the number of points in a partition at which rows arrive with increasing keys, or undefined for random
 * keys. Without a clustered primary key, rows are stored by _tidb_rowid, which always increases. AUTO_RANDOM has 5
 * shard bits by default; for SHARD_ROW_ID_BITS, 4 are assumed.
 */
export function shardsOf(table: TableKey): number | undefined {
  const primary = table.primary?.value;
  if (!isClustered(table)) return primary === 'shard_row_id' ? 16 : 1;
  if (primary === 'auto_random') return 32;
  return primary === 'auto_increment' || primary === 'sequential' ? 1 : undefined;
}
