/** Sizes that people can look up, and how much logical data (one copy with indexes, before compression) each stands for. */

import { type Template, tr } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';

/** Keys of `workload`. Where `data` is absent, the first one that is given stands in for it. */
export const otherSizeKeys = ['innodbSize', 'exportSize', 'sizeOnDisk'] as const;
export type OtherSizeKey = (typeof otherSizeKeys)[number];

/** Logical bytes for each byte that one replica takes on disk: compression and amplification of the physical profile. */
export const dataPerDiskByte: Interval = { low: 1 / (0.52 * 1.4), mid: 1 / (0.4 * 1.11), high: 1 / 0.33 };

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
  // The replicas are those of the cluster that was measured, which need not be the one that is planned.
  sizeOnDisk: {
    factor: { low: dataPerDiskByte.low / 3, mid: dataPerDiskByte.mid / 3, high: dataPerDiskByte.high / 3 },
    assumption: tr(
      'The data is assumed to be 0.75 × workload.sizeOnDisk (0.46–1): three replicas, each compressed to 33–52 %, with obsolete entries.',
    ),
  },
};
