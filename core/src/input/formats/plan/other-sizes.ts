/**
 * Defines the measures in which users state and read an amount of data. Plan files, flags, forms and answers all take
 * their names, words and factors from here. The formulas work with `data`: one replica with indexes, before compression.
 */

import { compressedShare } from '../../../base/facts/compression';
import { type Template, tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import { exactly, type Interval } from '../../../base/units/quantity';

/** The keys of `workload` that give the amount of data, one for each measure. If a plan has several, the first counts. */
export const sizeKinds = ['data', 'innodbSize', 'exportSize', 'sizeOnDisk'] as const;
export type SizeKind = (typeof sizeKinds)[number];
export type OtherSizeKey = Exclude<SizeKind, 'data'>;

/** The same keys with their section, such as `workload.data`. */
export const sizeKeys: readonly string[] = sizeKinds.map((kind) => `workload.${kind}`);

/** The measures as forms and flags offer them. A form preselects the first, which is also the first figure of a lens. */
export const offeredKinds = ['sizeOnDisk', 'innodbSize', 'exportSize', 'data'] as const;

/** The space amplification of RocksDB's leveled compaction with dynamic levels (RocksDB wiki). */
const spaceAmplification = 1.11;

/**
 * Logical bytes for each byte that one replica takes on disk. `compressedShare` is the compressed size divided by the
 * logical size.
 */
export const dataPerDiskByte: Interval = {
  low: 1 / (compressedShare.high * spaceAmplification),
  mid: 1 / (compressedShare.mid * spaceAmplification),
  high: 1 / (compressedShare.low * spaceAmplification),
};

/** The replicas that `sizeOnDisk` is taken to include. The planned cluster may have another count. */
const measuredReplicas = 3;

/**
 * The bytes that Regions count for each byte that one replica takes on disk. Five large published stores use 0.13 to
 * 0.30 of their `region_size`, and 0.25 in the median.
 */
const regionBytesPerDiskByte: Interval = { low: 3, mid: 4, high: 7.5 };

const overReplicas = ({ low, mid, high }: Interval): Interval => ({
  low: low / measuredReplicas,
  mid: mid / measuredReplicas,
  high: high / measuredReplicas,
});

// `high` is from TiDB's documentation (tidb-lightning-requirements): each replica needs twice the export's size, to
// cover indexes and amplification. `mid` and `low` are assumptions. `low` is below 1 because a value can take more
// bytes as exported text than in TiKV.
const dataPerExportByte: Interval = { low: 0.8, mid: 1.3, high: 2 };

export interface DataMeasure {
  /** The value of `--data-kind`. */
  readonly name: string;
  /** The flag that gives an amount in this measure without `--data-kind`. */
  readonly flag: string;
  /** The words that name the measure, such as `in MySQL`. */
  readonly words: Template;
  /** The words with an amount, which is `{bytes}`. */
  readonly amount: Template;
  /** What is measured, and where users find it. */
  readonly hint: Template;
  /** A query that gives the amount. */
  readonly sql?: string;
  /** The bytes of `data` for each byte of the measure. The disk space follows from them. */
  readonly dataPerByte: Interval;
  /** The bytes that Regions count for each byte of the measure. TiKV's key prefixes and padding take almost no disk. */
  readonly regionBytesPerByte: Interval;
  /** The sentence that tells the user about the factor. */
  readonly assumption: Template;
}

export const dataMeasures = {
  sizeOnDisk: {
    name: 'disk',
    flag: 'size-on-disk',
    words: tr('on disk'),
    amount: tr('{bytes} on disk'),
    hint: tr(
      'The used space of all TiKV of a running cluster. Grafana: TiKV-Details › Cluster › Store size.',
    ),
    // An old TiKV does not report `used`. Before v5.4.1, TiDB Dashboard reads the size of the engines instead.
    sql: "SELECT CONCAT(CEIL(COALESCE(SUM(value), (SELECT SUM(value) FROM metrics_schema.tikv_engine_size WHERE time = NOW())) / 1e9), ' GB') FROM metrics_schema.tikv_store_size WHERE type = 'used' AND time = NOW();",
    dataPerByte: overReplicas(dataPerDiskByte),
    regionBytesPerByte: overReplicas(regionBytesPerDiskByte),
    assumption: tr(
      'workload.sizeOnDisk is taken to be of three replicas. Before compression, the data is assumed to be 0.75 times that (0.48–1.5), and the Regions 1.3 times (1–2.5). Neither changes the disk space.',
    ),
  },
  innodbSize: {
    name: 'mysql',
    flag: 'innodb-size',
    words: tr('in MySQL'),
    amount: tr('{bytes} in MySQL'),
    hint: tr('Data and indexes of all tables in MySQL.'),
    sql: "SELECT CONCAT(CEIL(SUM(data_length + index_length) / 1e9), ' GB') FROM information_schema.tables WHERE table_type = 'BASE TABLE';",
    // InnoDB's pages are 1/2 to 15/16 full (MySQL manual, innodb-physical-structure), which lowers the factor. TiKV's
    // keys are longer than InnoDB's record headers, most of all in indexes, which raises it. `mid` and `high` are
    // assumptions.
    dataPerByte: { low: 0.5, mid: 0.85, high: 1.3 },
    // The median and the extremes of 16 tables that were encoded as TiKV does.
    regionBytesPerByte: { low: 0.69, mid: 1.42, high: 2.11 },
    assumption: tr(
      'The data is assumed to be 0.85 × workload.innodbSize (0.5–1.3): InnoDB’s pages are 1/2 to 15/16 full, and TiKV’s keys are longer.',
    ),
  },
  exportSize: {
    name: 'export',
    flag: 'export-size',
    words: tr('as an export'),
    amount: tr('{bytes} as an export'),
    hint: tr('The size of an export as uncompressed SQL or CSV.'),
    dataPerByte: dataPerExportByte,
    regionBytesPerByte: dataPerExportByte,
    assumption: tr(
      'The data is assumed to be 1.3 × workload.exportSize (0.8–2): an export has no indexes, and TiDB Lightning’s guide allows twice its size.',
    ),
  },
  data: {
    name: 'raw',
    flag: 'data',
    words: tr('before compression'),
    amount: tr('{bytes} before compression'),
    hint: tr(
      'Keys and values of rows and indexes in one replica. If the cluster runs, give the size on disk instead.',
    ),
    dataPerByte: exactly(1),
    regionBytesPerByte: exactly(1),
    assumption: tr('workload.data counts the indexes too: one replica, before compression.'),
  },
} as const satisfies Record<SizeKind, DataMeasure>;

/** The values of `--data-kind`. */
export const dataKindNames: readonly string[] = offeredKinds.map((kind) => dataMeasures[kind].name);

const unknownKind = tr('“{name}” is no kind of size. Use one of {kinds}.');

/** Returns the measure for a value of `--data-kind`, which is `data` by default. A refusal lists the values. */
export function readDataKind(name: string = dataMeasures.data.name): Result<SizeKind> {
  const kind = sizeKinds.find((one) => dataMeasures[one].name === name);
  return kind ? { ok: true, result: kind } : refused(unknownKind, { name, kinds: dataKindNames.join(', ') });
}

/** Returns the middle estimate of the logical bytes for each byte of a kind of size. */
export function dataPerByteOf(kind: SizeKind): number {
  return dataMeasures[kind].dataPerByte.mid;
}

/**
 * Returns the factor from a plan's size to the figure that users see. It is 1, except on disk: there users see the space
 * that the cluster's own `replicas` take.
 */
export function shownPerStatedByte(kind: SizeKind, replicas: number): number {
  return kind === 'sizeOnDisk' && replicas > 0 ? replicas / measuredReplicas : 1;
}

/** Returns the bytes that one replica takes on disk, given the logical size that was estimated from `sizeOnDisk`. */
export function replicaOnDisk({ low, mid, high }: Interval): Interval {
  // Rounding to 12 digits removes the floating-point error of multiplying and then dividing by the factor.
  const toDiskBytes = (bytes: number, factor: number) => Number((bytes / factor).toPrecision(12));
  return {
    low: toDiskBytes(low, dataPerDiskByte.low),
    mid: toDiskBytes(mid, dataPerDiskByte.mid),
    high: toDiskBytes(high, dataPerDiskByte.high),
  };
}
