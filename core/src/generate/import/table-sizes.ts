/** Estimates the size and the compression of imported tables, from their statistics and their samples of rows. */

import { sum } from '../../base/collections/sum';
import { compressedShare } from '../../base/facts/compression';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { printBytes } from '../../base/units/print';
import { exactly, type Interval } from '../../base/units/quantity';
import { dataMeasures } from '../../input/formats/plan/other-sizes';
import type { ImportedTable } from '../../input/import/inventory';
import { scaled, sumIntervals, times } from '../../model/sizing/intervals';
import { indexEntryBytes, indexPayloadBytes } from '../../model/sizing/tables/bytes';

/**
 * The bytes that Regions count for a row or an index entry beyond TiDB's statistics, if the schema is unknown. These are
 * the least, the median and the most of the tables measured on TiDB v8.5.0.
 */
const keyBytes: Interval = { low: 17, mid: 60, high: 220 };

/**
 * Every entry has 48 bytes that are nearly the same in all: the prefix of its key, its padding and two timestamps. On
 * disk they take this much, from a bulk load to rows that were rewritten at random times.
 */
const frame = { bytes: 48, diskBytes: { low: 2, mid: 13, high: 20 } } as const;

const messages = {
  untypical: tr(
    'The sample of {table} gives {sampled}, but its statistics give {reported}. The larger size is used. Check whether the sampled rows are typical: the oldest rows may lack columns that were filled later.',
  ),
  lacksColumns: tr(
    'The statistics of {tables} leave out the text columns, so their lengths are assumed. Run `ANALYZE TABLE {first} ALL COLUMNS` and read the sizes again, or give a sample of rows.',
  ),
};

/** The real rows for each row of TABLE_ROWS, which erred by −6 to +42 % on the tables measured in MariaDB. */
const rowCountError: Interval = { low: 1 / 1.42, mid: 1, high: 1 / 0.94 };

/** Returns the size of one copy of a table with its indexes, before compression. */
export function logicalBytes(table: ImportedTable): Interval | undefined {
  const { sampled, reported, larger } = sizesOf(table);
  if (larger === undefined || !sampled || !reported) return sampled ?? reported;
  return { low: Math.min(sampled.low, reported.low), mid: larger.mid, high: larger.high };
}

/** Returns a table's size by its sample and by its statistics. `larger` is set if their ranges do not meet. */
function sizesOf(
  table: ImportedTable,
): Partial<Record<'sampled' | 'reported' | 'larger', Interval | undefined>> {
  const { rows, sample, typicalRow } = table;
  const reported = fromStatistics(
    table,
    dataMeasures.innodbSize[sample ? 'regionBytesPerByte' : 'dataPerByte'],
    indexEntryBytes,
  );
  const sampled =
    sample && rows ? scaled(rowCountError, rows * (sample.rowBytes + sample.indexBytes)) : undefined;
  // Empty or incomplete statistics contradict nothing.
  if (!sampled || !reported?.high || typicalRow?.lacksColumns) return { sampled, reported };
  const larger = reported.low > sampled.high ? reported : sampled.low > reported.high ? sampled : undefined;
  return { sampled, reported, larger };
}

/** Returns a table's sample, unless its statistics show that the sampled rows are far too small. */
export function typicalSampleOf(table: ImportedTable): ImportedTable['sample'] {
  const { larger, reported } = sizesOf(table);
  return larger !== undefined && larger === reported ? undefined : table.sample;
}

/** Returns the warnings about samples that contradict the statistics, and about statistics that lack columns. */
export function sizeWarnings(tables: readonly ImportedTable[]): Message[] {
  const incomplete = tables.flatMap(({ name, typicalRow, sample }) =>
    typicalRow?.lacksColumns && !sample ? name : [],
  );
  const [first] = incomplete;
  const quoted = (name: string) => (/^[\w.]+$/.test(name) ? name : 'NAME');
  return [
    ...tables.flatMap((table) => {
      const { sampled, reported, larger } = sizesOf(table);
      return larger && sampled && reported
        ? message(messages.untypical, {
            table: table.name,
            sampled: printBytes(sampled.mid),
            reported: printBytes(reported.mid),
          })
        : [];
    }),
    ...(first === undefined
      ? []
      : [message(messages.lacksColumns, { tables: abbreviatedList(incomplete), first: quoted(first) })]),
  ];
}

/** Returns the size of all tables after compression, as a fraction of `logicalBytes`. Without sizes, all weigh the same. */
export function compressionOf(tables: readonly ImportedTable[]): Interval {
  const sizes = tables.map((table) => logicalBytes(table)?.mid ?? 0);
  const total = sum(sizes);
  return sumIntervals(
    tables.map((table, index) => {
      const [sample, { diskPerRow, rows, indexes = 0, typicalRow, countedBy }] = [
        typicalSampleOf(table),
        table,
      ];
      const bytes = sizes[index] ?? 0;
      const weight = total > 0 ? bytes / total : 1 / tables.length;
      if (sample && diskPerRow) return scaled(diskPerRow, weight / (sample.rowBytes + sample.indexBytes));
      if (countedBy === 'tidb' && rows && bytes > 0) {
        const entries = rows * (typicalRow?.entries ?? 1 + indexes);
        const frameShare = Math.min(1, (entries * frame.bytes) / bytes);
        return sumIntervals([
          scaled(compressedShare, weight * (1 - frameShare)),
          scaled(frame.diskBytes, (weight * frameShare) / frame.bytes),
        ]);
      }
      const payload = fromStatistics(
        table,
        dataMeasures.innodbSize.dataPerByte,
        exactly(indexPayloadBytes),
      )?.mid;
      return scaled(compressedShare, weight * (payload ? payload / bytes : 1));
    }),
  );
}

/**
 * The bytes of each measure for a byte of a row's entries without their frames: the medians of 16 measured tables. An
 * export has no indexes.
 */
const bytesPerPayloadByte = { data: 1.18, innodbSize: 0.99, exportSize: 0.81 } as const;

/** Returns the size of the sampled tables in a measure, as a fraction of `logicalBytes`. Without sizes, all weigh the same. */
export function measuredBytesPerByte(
  tables: readonly ImportedTable[],
  kind: keyof typeof bytesPerPayloadByte,
): number {
  const parts = tables.flatMap((table) => {
    const { sample, indexes = 0 } = table;
    if (sample === undefined) return [];
    const bytes = sample.rowBytes + sample.indexBytes;
    const payload =
      kind === 'exportSize' ? sample.rowBytes - frame.bytes : bytes - (1 + indexes) * frame.bytes;
    // Even the narrowest measured rows have an eighth of their bytes outside the frames.
    const share = Math.min(
      bytesPerPayloadByte[kind] * Math.max(payload / bytes, 1 / 8),
      kind === 'data' ? 1 : 2,
    );
    return { share, weight: logicalBytes(table)?.mid || 1 };
  });
  return sum(parts.map(({ share, weight }) => share * weight)) / sum(parts.map(({ weight }) => weight));
}

/** Returns the size that follows from information_schema.TABLES. */
function fromStatistics(
  { rows, rowBytes, dataBytes, indexes, countedBy, typicalRow }: ImportedTable,
  perInnodbByte: Interval,
  entryBytes: Interval,
): Interval | undefined {
  if (typicalRow && rows) return scaled(typicalRow.bytes, rows);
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
