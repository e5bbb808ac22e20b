/** Converts sizes that users can look up into logical data, which is one copy with indexes, before compression. */

import { compressedShare } from '../../../base/facts/compression';
import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';

/** The alternative size keys of `workload`. If `data` is missing, the first key that is set replaces it. */
export const otherSizeKeys = ['innodbSize', 'exportSize', 'sizeOnDisk'] as const;
export type OtherSizeKey = (typeof otherSizeKeys)[number];

/** Logical bytes for each byte that one replica takes on disk: compression and amplification of the physical profile. */
export const dataPerDiskByte: Interval = {
  low: 1 / (compressedShare.high * 1.11),
  mid: 1 / (compressedShare.mid * 1.11),
  high: 1 / (compressedShare.low * 1.11),
};

/** The assumed replica count of the cluster whose `sizeOnDisk` was measured. The planned cluster may have another count. */
const measuredReplicas = 3;

interface OtherSize {
  /** Logical bytes for each byte of this size. */
  readonly factor: Interval;
  readonly assumption: Template;
}

export const otherSizes: Readonly<Record<OtherSizeKey, OtherSize>> = {
  // Pages are 1/2 to 15/16 full (MySQL manual, innodb-physical-structure). TiKV's keys are longer than InnoDB's record
  // headers, most of all in indexes: the middle and the upper end are assumptions.
  innodbSize: {
    factor: { low: 0.5, mid: 0.85, high: 1.3 },
    assumption: tr(
      'The data is assumed to be 0.85 × workload.innodbSize (0.5–1.3): InnoDB’s pages are 1/2 to 15/16 full, and TiKV’s keys are longer.',
    ),
  },
  // TiDB's documentation (tidb-lightning-requirements) allows twice the source for each replica, for indexes and
  // amplification. The lower end, for text that is longer than its values, and the middle are assumptions.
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

/** Returns the bytes that one replica takes on disk, given the `data` that was estimated from `sizeOnDisk`. */
export function replicaOnDisk({ low, mid, high }: Interval): Interval {
  const end = (bytes: number, factor: number) => Number((bytes / factor).toPrecision(12));
  return {
    low: end(low, dataPerDiskByte.low),
    mid: end(mid, dataPerDiskByte.mid),
    high: end(high, dataPerDiskByte.high),
  };
}
