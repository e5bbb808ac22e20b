/**
 * Estimates `workload.data` from other sizes that users can look up. `data` is the logical size: one copy with
 * indexes, before compression.
 */

import { compressedShare } from '../../../base/facts/compression';
import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';

/** The alternative size keys of `workload`. If `data` is missing, it is estimated from the first of them that is set. */
export const otherSizeKeys = ['innodbSize', 'exportSize', 'sizeOnDisk'] as const;
export type OtherSizeKey = (typeof otherSizeKeys)[number];

/** The keys of `workload` that give the amount of data. Each is one kind of size. */
export const sizeKinds = ['data', ...otherSizeKeys] as const;
export type SizeKind = (typeof sizeKinds)[number];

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

/** The assumed replica count of the cluster whose `sizeOnDisk` was measured. The planned cluster may have another count. */
const measuredReplicas = 3;

interface SizeConversion {
  /** Logical bytes for each byte of the alternative size. */
  readonly factor: Interval;
  /** The sentence that tells the user about the factor. */
  readonly assumption: Template;
}

export const otherSizes: Readonly<Record<OtherSizeKey, SizeConversion>> = {
  // InnoDB's pages are 1/2 to 15/16 full (MySQL manual, innodb-physical-structure), which lowers the factor. TiKV's
  // keys are longer than InnoDB's record headers, most of all in indexes, which raises it. `mid` and `high` are
  // assumptions.
  innodbSize: {
    factor: { low: 0.5, mid: 0.85, high: 1.3 },
    assumption: tr(
      'The data is assumed to be 0.85 × workload.innodbSize (0.5–1.3): InnoDB’s pages are 1/2 to 15/16 full, and TiKV’s keys are longer.',
    ),
  },
  // `high` is from TiDB's documentation (tidb-lightning-requirements): each replica needs twice the export's size, to
  // cover indexes and amplification. `mid` and `low` are assumptions. `low` is below 1 because a value can take more
  // bytes as exported text than in TiKV.
  exportSize: {
    factor: { low: 0.8, mid: 1.3, high: 2 },
    assumption: tr(
      'The data is assumed to be 1.3 × workload.exportSize (0.8–2): an export has no indexes, and TiDB Lightning’s guide allows twice its size.',
    ),
  },
  sizeOnDisk: {
    factor: {
      low: dataPerDiskByte.low / measuredReplicas,
      mid: dataPerDiskByte.mid / measuredReplicas,
      high: dataPerDiskByte.high / measuredReplicas,
    },
    assumption: tr(
      'workload.sizeOnDisk is taken to be of three replicas. Before compression, the data is assumed to be 0.75 times that (0.48–1.5), which counts only for Regions and traffic.',
    ),
  },
};

/**
 * The bytes that Regions count for each byte in InnoDB: the median and the extremes of 16 tables that were encoded as
 * TiKV does. They include the prefixes and padding of TiKV's keys, which take almost no disk.
 */
export const regionBytesPerInnodbByte: Interval = { low: 0.69, mid: 1.42, high: 2.11 };

/** Returns the middle estimate of the logical bytes for each byte of a kind of size. */
export function dataPerByteOf(kind: SizeKind): number {
  return kind === 'data' ? 1 : otherSizes[kind].factor.mid;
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
