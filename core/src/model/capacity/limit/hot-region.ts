/**
 * Models the hot Region: if a table's keys increase, its last Region receives all inserts, whatever the number of
 * stores.
 */

import { sum } from '../../../base/collections/sum';
import { monthMs } from '../../../base/units/print';
import type { Values } from '../../../engines/formula/sheet';
import type { Demand } from '../../sizing/demand';
import type { IntervalEnd } from '../../sizing/intervals';
import { indexCount, indexEntryBytes } from '../../sizing/tables/bytes';
import { hotTables } from '../../sizing/tables/hot-table';
import type { SizedTable } from '../../sizing/tables/regions';

export interface HotRegion {
  readonly table: SizedTable;
  /** The insert rate into the Region, in rows per second. */
  readonly rows: number;
  /** The middle estimate of the Region's maximum insert rate, in rows per second. */
  readonly ceiling: number;
  /** The high estimate of that maximum. */
  readonly highCeiling: number;
}

/**
 * Returns one Region's maximum write rate in bytes per second, for key-value pairs of `entryBytes` each. Returns
 * infinity if the formulas have no ceiling.
 */
export function regionCeiling(sheet: Values, entryBytes: number, end: IntervalEnd = 'mid'): number {
  const ceilingOf = (name: string) => sheet.value(name)?.[end] ?? Number.POSITIVE_INFINITY;
  return Math.min(ceilingOf('hot_region_bytes'), ceilingOf('hot_region_rows') * entryBytes);
}

/**
 * Returns the Region that is nearest to its ceiling in `month`. Writes are divided among the tables in proportion to
 * their size. `insertShare` overrides the plan's share of inserts among the writes.
 */
export function hotRegionOf(
  { subject, sheet, forecast, growing }: Demand,
  month: number,
  insertShare?: number,
): HotRegion | undefined {
  const { tables } = subject.workload;
  const tablesWithIncreasingKeys = hotTables(tables);
  if (tablesWithIncreasingKeys.length === 0) return undefined;
  const midValueOf = (name: string) => sheet.value(name)?.mid ?? 0;
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  // The plan may list tables for only a part of the data. Those tables get that part of the writes.
  const listedTablesShare = Math.min(1, sum(tables.map(bytesOf)) / midValueOf('data') || 1);
  const writtenBytesPerSecond = midValueOf('write_rate') * growing.queries(month, 'mid');
  const growthBytesPerMonth =
    midValueOf('data') * (forecast.data.trend(month + 1, 'mid') - forecast.data.trend(month, 'mid'));
  // The inserts must at least account for the growth of the data.
  const insertedBytesPerSecond = Math.max(
    growthBytesPerMonth / (monthMs / 1000),
    writtenBytesPerSecond * (insertShare ?? midValueOf('insert_share')),
  );
  return tablesWithIncreasingKeys
    .map((table) => {
      const entryBytes = Math.max(1, table.rows.entryBytes ?? midValueOf('row_bytes'));
      // `table.share` is the fraction of the listed tables' writes that reaches this table's last Region. Each row is
      // written together with its index entries.
      const rowsPerInsertedByte =
        (table.share * listedTablesShare) / (entryBytes + indexCount(table.table) * indexEntryBytes.mid);
      return {
        table,
        rows: insertedBytesPerSecond * rowsPerInsertedByte,
        ceiling: regionCeiling(sheet, entryBytes) / entryBytes,
        highCeiling: regionCeiling(sheet, entryBytes, 'high') / entryBytes,
      };
    })
    .reduce((a, b) => (b.rows / b.ceiling > a.rows / a.ceiling ? b : a));
}

/** Returns the fraction of its store's cores that the leader of the hot Region uses. */
export function hotLeaderUse(demand: Demand, month: number, insertShare?: number): number {
  const midValueOf = (name: string) => demand.sheet.value(name)?.mid ?? 0;
  const rows = hotRegionOf(demand, month, insertShare)?.rows ?? 0;
  if (rows === 0) return 0;
  // `tikv_hot_cores` is what a leader needs for `hot_writes` rows per second, including headroom. Multiply by
  // `cpu_limit` to remove the headroom, and scale to this Region's rows.
  const cores =
    (midValueOf('tikv_hot_cores') * midValueOf('cpu_limit') * rows) / (midValueOf('hot_writes') || 1);
  return cores / (midValueOf('tikv_node_cores') || 1);
}
