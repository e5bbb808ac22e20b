/** Estimates the size and the compression of imported tables, from their statistics and their samples of rows. */

import { sum } from '../../base/collections/sum';
import { compressedShare } from '../../base/facts/compression';
import { exactly, type Interval } from '../../base/units/quantity';
import { otherSizes, regionBytesPerInnodbByte } from '../../input/formats/plan/other-sizes';
import type { ImportedTable } from '../../input/import/inventory';
import { scaled, sumIntervals, times } from '../../model/sizing/intervals';
import { indexEntryBytes, indexPayloadBytes } from '../../model/sizing/tables/bytes';

/**
 * The bytes that TiKV adds to a row or an index entry: 19 for the key and 8 for the version. The low and high ends
 * are assumptions: TiDB's statistics may already count a part of these bytes, and long rows have a second entry.
 */
const keyBytes: Interval = { low: 0, mid: 27, high: 60 };

/** The real rows for each row of TABLE_ROWS, which erred by −6 to +42 % on the tables measured in MariaDB. */
const rowCountError: Interval = { low: 1 / 1.42, mid: 1, high: 1 / 0.94 };

/** Returns the size of one copy of a table with its indexes, before compression. */
export function logicalBytes(table: ImportedTable): Interval | undefined {
  const { rows, sample } = table;
  const reported = fromStatistics(
    table,
    sample ? regionBytesPerInnodbByte : otherSizes.innodbSize.factor,
    indexEntryBytes,
  );
  if (sample === undefined || !rows) return reported;
  const { low, mid, high } = scaled(rowCountError, rows * (sample.rowBytes + sample.indexBytes));
  // If the statistics contradict the sample, its rows may be untypical, so the range reaches to theirs.
  return { low: Math.min(low, reported?.high || low), mid, high: Math.max(high, reported?.low ?? 0) };
}

/** Returns the size of all tables after compression, as a fraction of `logicalBytes`. Without sizes, all weigh the same. */
export function compressionOf(tables: readonly ImportedTable[]): Interval {
  const sizes = tables.map((table) => logicalBytes(table)?.mid ?? 0);
  const total = sum(sizes);
  return sumIntervals(
    tables.map((table, index) => {
      const { sample, diskPerRow } = table;
      const bytes = sizes[index] ?? 0;
      const weight = total > 0 ? bytes / total : 1 / tables.length;
      if (sample && diskPerRow) return scaled(diskPerRow, weight / (sample.rowBytes + sample.indexBytes));
      const payload = fromStatistics(table, otherSizes.innodbSize.factor, exactly(indexPayloadBytes))?.mid;
      return scaled(compressedShare, weight * (payload ? payload / bytes : 1));
    }),
  );
}

/** Returns the size that follows from information_schema.TABLES. */
function fromStatistics(
  { rows, rowBytes, dataBytes, indexes, countedBy }: ImportedTable,
  perInnodbByte: Interval,
  entryBytes: Interval,
): Interval | undefined {
  const allRowBytes = rows === undefined || rowBytes === undefined ? undefined : rows * rowBytes;
  const reportedBytes = dataBytes ?? allRowBytes;
  if (reportedBytes === undefined) return undefined;
  // `dataBytes` includes the indexes. If the number of indexes is unknown and `dataBytes` clearly exceeds the size of
  // the rows, assume one index.
  const hasIndexBytes = allRowBytes !== undefined && reportedBytes > allRowBytes * 1.01;
  const indexEntries = (rows ?? 0) * (indexes ?? (hasIndexBytes ? 1 : 0));
  const unreportedIndexBytes = times(exactly(dataBytes === undefined ? indexEntries : 0), entryBytes);
  if (countedBy === 'innodb')
    return sumIntervals([times(exactly(reportedBytes), perInnodbByte), unreportedIndexBytes]);
  // The reported size lacks TiKV's keys, so add one key per row. If that size includes the indexes, also add one key
  // per index entry. If the number of rows is unknown, assume 200 bytes per row.
  const keyCount = (rows ?? reportedBytes / 200) + (dataBytes === undefined ? 0 : indexEntries);
  return sumIntervals([exactly(reportedBytes), times(exactly(keyCount), keyBytes), unreportedIndexBytes]);
}
