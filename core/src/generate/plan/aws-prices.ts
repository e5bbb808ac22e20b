/**
 * Computes what machines, volumes and services cost at the list prices of AWS. Volumes are of the type gp3, whose
 * price includes some IOPS and bandwidth for free.
 */

import { hoursPerMonth } from '../../answers/size/machines';
import { sum } from '../../base/collections/sum';
import { awsInstances, awsTrafficPerGib, gp3, s3PerGib } from '../../base/facts/aws';

export interface Volume {
  readonly gigabytes: number;
  readonly iops: number;
  /** The bandwidth in MiB/s. */
  readonly mibps: number;
}

const bytesPerGib = 1024 ** 3;

/**
 * The advised speeds of volumes are from the guide "Deploy TiDB on AWS EKS": 400 MiB/s and 4,000 IOPS for TiKV, and
 * 625 MiB/s and 6,000 IOPS for TiFlash.
 */
export const tikvMibps = 400;
export const tiflashSpeed = { iops: 6000, mibps: 625 };
const advisedSpeeds: Readonly<Record<string, typeof tiflashSpeed>> = {
  tikv: { iops: 4000, mibps: tikvMibps },
  tiflash: tiflashSpeed,
};

/** The list prices in the notation of a plan's `prices`. */
export const awsPlanPrices = { traffic: `${awsTrafficPerGib} USD/GiB`, s3: `${s3PerGib} USD/GiB/month` };

/** Returns the cost of a volume in USD a month. AWS sells whole GiB. */
export function volumeCost({ gigabytes, iops, mibps }: Volume): number {
  return (
    Math.ceil((gigabytes * 1e9) / bytesPerGib) * gp3.perGib +
    (iops - gp3.freeIops) * gp3.perIops +
    (mibps - gp3.freeMibps) * gp3.perMibps
  );
}

/**
 * Returns the cheapest EC2 instance type with at least these cores and this memory, and its cost in USD a month. The
 * cost includes one volume for each of the `diskSizes`, which are in bytes. A machine that is larger than any listed
 * type is priced as several instances. Types with local disks are not considered.
 */
export function awsMachineFor(
  cores: number,
  memoryBytes: number,
  diskSizes: readonly number[],
  role: string,
) {
  const offers = Object.entries(awsInstances).flatMap(([name, type]) => {
    const count = Math.max(
      1,
      Math.ceil(Math.max(cores / type.cores, memoryBytes / (type.memoryGib * bytesPerGib))),
    );
    return type.localGib > 0
      ? []
      : { name: count > 1 ? `${count} × ${name}` : name, count, hourly: count * type.hourly };
  });
  // Prefer the fewest instances, and then the lowest price.
  const { name, hourly } = offers.reduce((a, b) => ((b.count - a.count || b.hourly - a.hourly) < 0 ? b : a));
  const speed = advisedSpeeds[role] ?? { iops: gp3.freeIops, mibps: gp3.freeMibps };
  const volumeCosts = diskSizes.map((bytes) => volumeCost({ gigabytes: bytes / 1e9, ...speed }));
  return { name, monthly: hourly * hoursPerMonth + sum(volumeCosts) };
}
