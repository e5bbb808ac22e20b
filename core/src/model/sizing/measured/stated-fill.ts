/**
 * Reads `observed.storeUsed` where it is a share of disks whose size no file gives. It says how full they are, and that
 * is enough to judge their space, if they are assumed to be equal. It gives no amount of data.
 */

import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { advisedShapes } from '../../../base/facts/hardware';
import type { Interval } from '../../../base/units/quantity';
import { diskBytesReader } from '../disk-parts';
import type { ForecastSeries } from '../forecast/forecast';
import { growsByBytes } from '../forecast/rates';
import { scaled } from '../intervals';
import { minReserveShare, reserveSettingOf } from '../reserve';
import type { Subject } from '../subject';
import { diskSpaceOptions, type Work, type WorkSource, work } from '../work';
import { totalDiskBytes } from './measured';
import { measurableNodes } from './measured-on';

export interface StatedFill {
  /** The used fraction of the disks. It follows the stores and the replicas that have changed since the measurement. */
  readonly share: Interval;
  /** The size that stands in for each unknown disk. It cancels out of every share and count, so no answer may print it. */
  readonly diskBytes: number;
  /** The used space of all TiKV on such disks. */
  readonly usedBytes: Interval;
}

/** Returns the stated fill. It is undefined if no share is stated, or if the sizes of all disks turn it into bytes. */
export const statedFillOf = remembered((subject: Subject): StatedFill | undefined => {
  const { cluster, plan, measuredOn, copies, shapes } = subject;
  const used = plan?.observed.storeUsed?.value;
  if (used?.dimension !== 'share' || totalDiskBytes(cluster) !== undefined) return undefined;
  const stores = measurableNodes(cluster, 'tikv');
  const share = scaled(used, (measuredOn.tikv.count / stores.length) * (copies / measuredOn.copies));
  // On a smaller disk, TiKV's reserve would take more than its least share, and nothing says that the disks are small.
  const diskBytes =
    shapes.tikv.diskBytes ??
    Math.max(advisedShapes.physical.tikv.diskBytes, reserveSettingOf(cluster) / minReserveShare);
  const sizes = stores.map(diskBytesReader(cluster));
  return { share, diskBytes, usedBytes: scaled(share, sum(sizes.map((size) => size ?? diskBytes))) };
});

/** Returns true if the plan states other files in bytes beside such a share. Their share of a disk is then unknown. */
export function hasUnweighedFiles(subject: Subject): boolean {
  return Boolean(subject.plan?.observed.otherFiles?.value.mid) && statedFillOf(subject) !== undefined;
}

/** Returns the factor by which the stated fill grows. Only a growth in per cent applies to a share. */
export function fillGrowthOf({
  subject,
  forecast,
}: Pick<WorkSource, 'subject' | 'forecast'>): ForecastSeries['trend'] {
  return growsByBytes(subject.plan) ? () => 1 : forecast.data.trend;
}

/** Returns the work for TiKV's disk space by the stated fill. */
export function statedFillWorks(source: WorkSource): Work[] {
  const { copies } = source.subject;
  const stated = statedFillOf(source.subject);
  if (stated === undefined) return [];
  const stored = fillGrowthOf(source);
  return work({ ...source, growing: { ...source.growing, stored } }, 'tikv', 'disk-space', stated.usedBytes, {
    ...diskSpaceOptions(source, 'store_disk'),
    grows: 'stored',
    copies,
    typicalCapacity: stated.diskBytes,
    isCapacityAssumed: false,
    isStatedFill: true,
  });
}
