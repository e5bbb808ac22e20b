/** Computes what machines, volumes and services cost at the list prices of AWS. */

import { hoursOfMonth } from '../../answers/size/machines';
import { sum } from '../../base/collections/sum';
import { awsInstances, awsTrafficPerGib, gp3, s3PerGib } from '../../base/facts/aws';

export interface Volume {
  readonly gigabytes: number;
  readonly iops: number;
  readonly mibps: number;
}

const gib = 1024 ** 3;

/** "Deploy TiDB on AWS EKS" advises 400 MiB/s and 4,000 IOPS for TiKV, and 625 MiB/s and 6,000 IOPS for TiFlash. */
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
    Math.ceil((gigabytes * 1e9) / gib) * gp3.perGib +
    (iops - gp3.freeIops) * gp3.perIops +
    (mibps - gp3.freeMibps) * gp3.perMibps
  );
}

/**
 * Returns the cheapest instance with at least these cores and this memory, and its cost in USD a month including a
 * volume for each of the `disks`. A machine that is larger than any listed instance is priced as several instances.
 */
export function awsMachineFor(cores: number, memoryBytes: number, disks: readonly number[], role: string) {
  const offers = Object.entries(awsInstances).flatMap(([name, one]) => {
    const count = Math.max(1, Math.ceil(Math.max(cores / one.cores, memoryBytes / (one.memoryGib * gib))));
    return one.localGib > 0
      ? []
      : { name: count > 1 ? `${count} × ${name}` : name, count, hourly: count * one.hourly };
  });
  const { name, hourly } = offers.reduce((a, b) => ((b.count - a.count || b.hourly - a.hourly) < 0 ? b : a));
  const speed = advisedSpeeds[role] ?? { iops: gp3.freeIops, mibps: gp3.freeMibps };
  const volumes = disks.map((bytes) => volumeCost({ gigabytes: bytes / 1e9, ...speed }));
  return { name, monthly: hourly * hoursOfMonth + sum(volumes) };
}
