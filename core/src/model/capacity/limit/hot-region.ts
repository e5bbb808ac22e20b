/**
 * Models the hot Region: if a table's keys increase, its last Region receives all inserts, whatever the number of
 * stores.
 */

import { sum } from '../../../base/collections/sum';
import { monthMs } from '../../../base/units/print';
import type { Values } from '../../../engines/formula/sheet';
import type { Demand } from '../../sizing/demand';
import type { End } from '../../sizing/growing';
import { indexCount, indexEntryBytes } from '../../sizing/tables/bytes';
import { hotTables } from '../../sizing/tables/hot-table';
import type { SizedTable } from '../../sizing/tables/regions';

export interface HotRegion {
  readonly table: SizedTable;
  /** Inserts a second. */
  readonly rows: number;
  /** The rows a second that the Region can take: the middle estimate, and the high estimate. */
  readonly ceiling: number;
  readonly ceilingMost: number;
}

/**
 * Returns the bytes a second that one Region can take in entries of this size, or infinity if the formulas have no
 * ceiling.
 */
export function regionCeiling(sheet: Values, entryBytes: number, end: End = 'mid'): number {
  const most = (name: string) => sheet.value(name)?.[end] ?? Number.POSITIVE_INFINITY;
  return Math.min(most('hot_region_bytes'), most('hot_region_rows') * entryBytes);
}

/**
 * Returns the Region that is nearest to its ceiling in `month`. Writes are divided among the tables in proportion to
 * their size. `insertShare` overrides the plan's share of inserts among the writes.
 */
export function hotRegionOf(
  { subject, sheet, growing }: Demand,
  month: number,
  insertShare?: number,
): HotRegion | undefined {
  const { tables } = subject.workload;
  const hot = hotTables(tables);
  if (hot.length === 0) return undefined;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  const described = Math.min(1, sum(tables.map(bytesOf)) / mid('data') || 1);
  const written = mid('write_rate') * growing.queries(month, 'mid');
  const grown = mid('data') * (growing.data(month + 1, 'mid') - growing.data(month, 'mid'));
  const inserted = Math.max(grown / (monthMs / 1000), written * (insertShare ?? mid('insert_share')));
  return hot
    .map((table) => {
      const entryBytes = Math.max(1, table.rows.entryBytes ?? mid('row_bytes'));
      const perByte =
        (table.share * described) / (entryBytes + indexCount(table.table) * indexEntryBytes.mid);
      return {
        table,
        rows: inserted * perByte,
        ceiling: regionCeiling(sheet, entryBytes) / entryBytes,
        ceilingMost: regionCeiling(sheet, entryBytes, 'high') / entryBytes,
      };
    })
    .reduce((a, b) => (b.rows / b.ceiling > a.rows / a.ceiling ? b : a));
}

/** Returns the fraction of its store's cores that the leader of the hot Region uses. */
export function hotLeaderUse(demand: Demand, month: number, insertShare?: number): number {
  const mid = (name: string) => demand.sheet.value(name)?.mid ?? 0;
  const rows = hotRegionOf(demand, month, insertShare)?.rows ?? 0;
  if (rows === 0) return 0;
  const cores = (mid('tikv_hot_cores') * mid('cpu_limit') * rows) / (mid('hot_writes') || 1);
  return cores / (mid('tikv_node_cores') || 1);
}
