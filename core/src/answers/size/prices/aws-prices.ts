/**
 * Computes what machines and volumes cost at the list prices of AWS. Volumes are of the type gp3, whose
 * price includes some IOPS and bandwidth for free.
 */

import { sum } from '../../../base/collections/sum';
import { awsInstances, gp3, hoursPerMonth } from '../../../base/facts/aws';
import { advisedShapeOf, sizedRoles } from '../../../base/facts/hardware';
import { gib } from '../../../base/units/factors';
import type { Instance } from '../../../input/cluster/cluster';
import { hasBucket } from '../../../model/results/bucket';

export interface Volume {
  readonly gigabytes: number;
  readonly iops: number;
  /** The bandwidth in MiB/s. */
  readonly mibps: number;
}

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

const baselineSpeed = { iops: gp3.freeIops, mibps: gp3.freeMibps };

/** A faster disk, such as a local NVMe, is priced as a volume of this speed. */
export const highestPricedSpeed = { iops: 16_000, mibps: 1000 };

/** Returns the cost of a volume in USD a month. AWS sells whole GiB. */
export function volumeCost({ gigabytes, iops, mibps }: Volume): number {
  return (
    Math.ceil((gigabytes * 1e9) / gib) * gp3.perGib +
    (iops - gp3.freeIops) * gp3.perIops +
    (mibps - gp3.freeMibps) * gp3.perMibps
  );
}

/** An EC2 instance type, and its price in USD an hour with its volumes. */
export interface AwsOffer {
  readonly name: string;
  readonly hourly: number;
}

interface Disk {
  readonly diskBytes: number;
  readonly diskIops?: number | undefined;
  readonly diskBytesPerSecond?: number | undefined;
}

const typesWithoutDisks = Object.entries(awsInstances).filter(([, { localGib }]) => localGib === 0);

/** The largest listed type of each family. A still larger machine is priced as a multiple of one of them. */
const largestTypes = ['c6i.32xlarge', 'm6i.32xlarge', 'r6i.32xlarge'];

/**
 * Returns the cheapest instance type with at least these cores and this memory, with one volume for each disk. A disk
 * of unknown speed gets the speed that is advised for the role.
 */
export function awsOfferFor(
  role: string,
  cores: number,
  memoryBytes: number,
  disks: readonly Disk[],
): AwsOffer {
  let cheapest = { name: '', hourly: Number.POSITIVE_INFINITY };
  for (const [name, type] of typesWithoutDisks) {
    const count = Math.ceil(Math.max(1, cores / type.cores, memoryBytes / (type.memoryGib * gib)));
    if (count * type.hourly < cheapest.hourly && (count === 1 || largestTypes.includes(name)))
      cheapest = { name: count > 1 ? `${count} × ${name}` : name, hourly: count * type.hourly };
  }
  const speed = (key: 'iops' | 'mibps', stated = advisedSpeeds[role]?.[key] ?? 0) =>
    Math.min(Math.max(stated, baselineSpeed[key]), highestPricedSpeed[key]);
  const volumes = disks
    .filter(({ diskBytes }) => diskBytes > 0)
    .map(({ diskBytes, diskIops, diskBytesPerSecond }) => ({
      gigabytes: diskBytes / 1e9,
      iops: speed('iops', diskIops),
      mibps: speed('mibps', diskBytesPerSecond && diskBytesPerSecond / 1024 ** 2),
    }));
  return { name: cheapest.name, hourly: cheapest.hourly + sum(volumes.map(volumeCost)) / hoursPerMonth };
}

/**
 * Returns the offer for the machine that runs these nodes. If no file states the machine's size, it is the sum of the
 * nodes' limits, their requests, or the sizes that TiDB's documentation advises. A disk of unknown size has no price.
 */
export function awsOfferForNodes(nodes: readonly Instance[]): AwsOffer {
  const total = (limit: 'cpuCores' | 'memoryBytes', request: 'requestedCores' | 'requestedMemoryBytes') =>
    sum(
      nodes.map(({ role, resources }) => {
        const sizedRole = sizedRoles.find((one) => one === role);
        const advised = sizedRole ? advisedShapeOf(sizedRole, hasBucket(nodes))[limit] : 0;
        return (resources[limit] ?? resources[request])?.value ?? advised;
      }),
    );
  const stores = nodes.filter(({ role }) => role === 'tikv' || role === 'tiflash');
  // The other nodes keep their files on a store's disk, or all on one disk.
  const diskOwners =
    stores.length > 0 ? stores : nodes.filter(({ resources }) => resources.diskBytes).slice(0, 1);
  const { role = '', resources } = stores[0] ?? nodes[0] ?? {};
  return awsOfferFor(
    role,
    resources?.machineCores?.value ?? total('cpuCores', 'requestedCores'),
    resources?.machineMemoryBytes?.value ?? total('memoryBytes', 'requestedMemoryBytes'),
    disksOf(diskOwners),
  );
}

/** Returns each disk of these nodes once. A machine's whole disk is paid for, even if its stores may use only a part. */
function disksOf(nodes: readonly Instance[]): Disk[] {
  const disks = new Map<string, Disk>();
  for (const { id, host, resources } of nodes) {
    const {
      sharedDisk = id,
      machineDiskBytes,
      smallFirstDisk,
      diskBytes,
      diskIops,
      diskBytesPerSecond,
    } = resources;
    const soFar = disks.get(sharedDisk);
    disks.set(sharedDisk, {
      diskBytes: (host && machineDiskBytes) ?? smallFirstDisk?.allBytes ?? diskBytes?.value ?? 0,
      diskIops: diskIops && diskIops.value + (soFar?.diskIops ?? 0),
      diskBytesPerSecond: diskBytesPerSecond && diskBytesPerSecond.value + (soFar?.diskBytesPerSecond ?? 0),
    });
  }
  return [...disks.values()];
}
