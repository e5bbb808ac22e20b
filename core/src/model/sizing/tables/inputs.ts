/** Collects the inputs of the formulas from the plan's tables. */

import { sum } from '../../../base/collections/sum';
import { message, tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import type { GivenValue } from '../../../engines/formula/sheet';
import type { Table } from '../../../input/formats/plan/plan';
import { assumed, sources } from '../assumptions';
import { type Inputs, value } from '../given';
import { add, times } from '../intervals';
import { indexedRowBytes, isClustered, tableBytes } from './bytes';
import { hotTables } from './hot-table';
import type { SizedTable } from './regions';

const messages = {
  hotRowId: tr(
    'Inserts into {table} all go to its last Region, since its hidden row IDs rise. SHARD_ROW_ID_BITS spreads them.',
  ),
  unsized: tr('Tables without rows and row, such as {table}, share the data that the other tables leave.'),
};

export function tableInputs(tables: readonly SizedTable[], regionBytes: number): Inputs {
  const parts = tables.flatMap(({ rows, indexes }) => [rows, indexes]);
  const extra = Math.floor(sum(parts.map(({ regions, bytes }) => regions - bytes / regionBytes)));
  const [hot] = hotTables(tables);
  const unsized = tables.find(({ table, rows }) => rows.bytes > 0 && tableBytes(table) === undefined);
  return {
    given: [
      ['extra_regions', value(extra, sources.plan)],
      ['table_regions', value(Math.round(sum(tables.map(leastRegions))), sources.plan)],
      ['row_bytes', meanOverRows(tables, ({ row }) => row?.value)],
      ['indexed_row_bytes', meanOverRows(tables, indexedRowBytes)],
      ['hot_share', value(hot?.share ?? 0, sources.plan)],
      ...columnar(tables),
    ],
    assumptions: [
      ...(hot === undefined
        ? []
        : [message(isClustered(hot.table) ? assumed.hotRegion : messages.hotRowId, { table: hot.name })]),
      ...(unsized === undefined ? [] : [message(messages.unsized, { table: unsized.name })]),
    ],
  };
}

/** Returns the minimum number of Regions of a table: one for each partition, unless PD merges them. */
function leastRegions({ table, rows }: SizedTable): number {
  return Math.min(rows.regions, table.partitions?.value ?? 1);
}

/** Returns a mean size over all rows of the tables, or a typical row size if no table gives one. */
function meanOverRows(
  tables: readonly SizedTable[],
  bytesOf: (table: Table) => Interval | undefined,
): GivenValue {
  const sized = tables.flatMap(({ table }) => {
    const bytes = bytesOf(table);
    return bytes === undefined ? [] : [{ rows: table.rows?.value.mid ?? 1, bytes }];
  });
  const all = sum(sized.map(({ rows }) => rows));
  if (all <= 0) return value({ low: 200, mid: 1000, high: 4000 }, sources.assumption);
  return value(add(sized.map(({ rows, bytes }) => times(bytes, exactly(rows / all)))), sources.plan);
}

/** Returns the inputs for TiFlash, which stores the rows but no indexes. */
function columnar(tables: readonly SizedTable[]): Inputs['given'] {
  const copied = tables.flatMap(({ table: { rows, row, tiflash }, rows: part }) => {
    const bytes =
      rows === undefined || row === undefined ? exactly(part.bytes) : times(rows.value, row.value);
    return tiflash === undefined || tiflash.value === 0 ? [] : [{ bytes, replicas: tiflash.value }];
  });
  const all = add(copied.map(({ bytes, replicas }) => times(bytes, exactly(replicas))));
  const once = sum(copied.map(({ bytes }) => bytes.mid));
  return [
    ['tiflash_data', value(all, sources.plan)],
    ...(once > 0 ? [['tiflash_replicas', value(all.mid / once, sources.plan)] as const] : []),
  ];
}
