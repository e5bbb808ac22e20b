/** Collects the inputs of the formulas from the plan's tables. */

import { sum } from '../../../base/collections/sum';
import { message, tr } from '../../../base/messages/message';
import { exactly, type Interval } from '../../../base/units/quantity';
import type { GivenValue } from '../../../engines/formula/sheet';
import type { PlannedTable } from '../../../input/formats/plan/plan';
import { assumptionTexts, sources } from '../assumptions';
import { type GivenInputs, givenValue } from '../given';
import { atEachEnd, sumIntervals, times } from '../intervals';
import { indexedRowBytes, isClustered, meanOverRows, tableBytes, typicalRowBytes } from './bytes';
import { hotTables } from './hot-table';
import type { RegionSizing, SizedTable } from './regions';

const messages = {
  hotRowId: tr(
    'Inserts into {table} all go to its last Region, since its hidden row IDs rise. SHARD_ROW_ID_BITS spreads them.',
  ),
  unsized: tr(
    'Tables without `rows` and `row`, such as {table}, share the data that is not in the other tables.',
  ),
};

/**
 * `tableCount` is the number of all tables, of which `tables` may list only some. `keyBytes` is what Regions count
 * beyond the data.
 */
export function tableInputs(
  tables: readonly SizedTable[],
  { regionBytes, mergeBytes }: RegionSizing,
  tableCount = 0,
  keyBytes = exactly(0),
): GivenInputs {
  // TiDB gives each table a Region, which it keeps unless PD merges Regions across tables.
  const unlistedRegions = mergeBytes ? 0 : Math.max(0, tableCount - tables.length);
  const parts = tables.flatMap(({ rows, indexes }) => [rows, indexes]);
  // Small partitions and splits by key count make more Regions than the bytes alone would fill.
  const extraRegions = Math.floor(sum(parts.map(({ regions, bytes }) => regions - bytes / regionBytes)));
  const [hottestTable] = hotTables(tables);
  const unsized = tables.find(({ table, rows }) => rows.bytes > 0 && tableBytes(table) === undefined);
  return {
    given: [
      [
        'extra_regions',
        givenValue(
          atEachEnd((end) => Math.max(extraRegions, Math.floor(keyBytes[end] / regionBytes))),
          sources.plan,
        ),
      ],
      ['table_regions', givenValue(Math.round(sum(tables.map(minRegions)) + unlistedRegions), sources.plan)],
      ['row_bytes', meanOrTypical(tables, ({ row }) => row?.value)],
      ['indexed_row_bytes', meanOrTypical(tables, indexedRowBytes)],
      ['hot_share', givenValue(hottestTable?.share ?? 0, sources.plan)],
      ...tiflashInputs(tables),
    ],
    assumptions: [
      ...(hottestTable === undefined
        ? []
        : [
            message(isClustered(hottestTable.table) ? assumptionTexts.hotRegion : messages.hotRowId, {
              table: hottestTable.name,
            }),
          ]),
      ...(unsized === undefined ? [] : [message(messages.unsized, { table: unsized.name })]),
    ],
  };
}

/** Returns the minimum number of Regions of a table: one for each partition, unless PD merges them. */
function minRegions({ table, rows }: SizedTable): number {
  return Math.min(rows.regions, table.partitions?.value ?? 1);
}

/** Returns a mean size over all rows of the tables, or a typical row size if no table gives one. */
function meanOrTypical(
  tables: readonly SizedTable[],
  bytesOf: (table: PlannedTable) => Interval | undefined,
): GivenValue {
  const mean = meanOverRows(
    tables.map(({ table }) => table),
    bytesOf,
  );
  return mean ? givenValue(mean, sources.plan) : givenValue(typicalRowBytes, sources.assumption);
}

/** Returns the inputs for TiFlash, which stores the rows but no indexes. */
function tiflashInputs(tables: readonly SizedTable[]): GivenInputs['given'] {
  const replicatedTables = tables.flatMap(({ table: { rows, row, tiflash }, rows: rowsPart }) => {
    const bytes =
      rows === undefined || row === undefined ? exactly(rowsPart.bytes) : times(rows.value, row.value);
    return tiflash === undefined || tiflash.value === 0 ? [] : [{ bytes, replicas: tiflash.value }];
  });
  const allCopiesBytes = sumIntervals(
    replicatedTables.map(({ bytes, replicas }) => times(bytes, exactly(replicas))),
  );
  const oneCopyBytes = sum(replicatedTables.map(({ bytes }) => bytes.mid));
  return [
    ['tiflash_data', givenValue(allCopiesBytes, sources.plan)],
    ...(oneCopyBytes > 0
      ? [['tiflash_replicas', givenValue(allCopiesBytes.mid / oneCopyBytes, sources.plan)] as const]
      : []),
  ];
}
