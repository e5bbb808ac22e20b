/** Finds the tables whose inserts all go to one Region, because their keys increase. */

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
  const totalBytes = sum(tables.map(bytesOf));
  // Each partition has its own last Region.
  const shareOf = (sized: SizedTable) =>
    (totalBytes > 0 ? bytesOf(sized) / totalBytes : 1 / tables.length) / (sized.table.partitions?.value ?? 1);
  return tables
    .filter(({ table }) => shardsOf(table) === 1)
    .map((sized) => ({ ...sized, share: shareOf(sized) }))
    .sort((a, b) => b.share - a.share);
}

/**
 * Returns the number of shards in each partition of a table, or undefined for random keys. A shard is a point in the
 * key range at which rows arrive with increasing keys.
 * - Without a clustered primary key, rows are stored by _tidb_rowid, which always increases.
 * - For SHARD_ROW_ID_BITS, 4 bits are assumed, which make 16 shards.
 * - AUTO_RANDOM has 5 shard bits by default, which make 32 shards.
 */
export function shardsOf(table: TableKey): number | undefined {
  const primary = table.primary?.value;
  if (!isClustered(table)) return primary === 'shard_row_id' ? 16 : 1;
  if (primary === 'auto_random') return 32;
  return primary === 'auto_increment' || primary === 'sequential' ? 1 : undefined;
}
