/** Lists the machines of `catalogue: aws`: EC2 instances with gp3 volumes or local disks. */

import { tiflashSpeed, tikvMibps, type Volume, volumeCost } from '../../answers/size/prices/aws-prices';
import { awsInstances, gp3, hoursPerMonth, localDisks } from '../../base/facts/aws';
import { gib, mib } from '../../base/units/factors';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { tidbGigabytes } from './catalogue';

type InstanceName = keyof typeof awsInstances;

/** Returns the production machines. Each meets the minimum in TiDB's documentation, and a store has at most 4 TB. */
export function awsCatalogue(): CatalogueMachine[] {
  const storeGigabytes = [500, 1000, 1500, 2000, 3000, 4000];
  return [
    ...withVolumes(
      'tikv',
      ['m6i.4xlarge', 'r6i.4xlarge', 'c6i.8xlarge', 'm6i.8xlarge'],
      storeGigabytes.flatMap((gigabytes) =>
        [4000, 16_000].map((iops) => ({ gigabytes, iops, mibps: tikvMibps })),
      ),
    ),
    ...(['m6id.4xlarge', 'm6id.8xlarge', 'i4i.4xlarge'] as const).map(withLocalDisk),
    ...withVolumes('tidb', ['m6i.4xlarge', 'c6i.8xlarge'], baselineVolumes(tidbGigabytes)),
    ...withVolumes('pd', ['c6i.2xlarge', 'c6i.4xlarge', 'c6i.8xlarge', 'c6i.16xlarge'], baselineVolumes(200)),
    ...withVolumes(
      'tiflash',
      ['m6i.12xlarge'],
      storeGigabytes.map((gigabytes) => ({ gigabytes, ...tiflashSpeed })),
    ),
    ...(['c6i.2xlarge', 'c6i.4xlarge'] as const).map((name) => machineOf(name, 'tiproxy')),
    ...withVolumes('ticdc', ['m6i.4xlarge'], baselineVolumes(500, 2000)),
    ...withVolumes('monitoring', ['c6i.2xlarge'], baselineVolumes(500, 1000)),
    ...withVolumes(
      'monitoring',
      ['m6i.2xlarge', 'm6i.4xlarge', 'r6i.4xlarge'],
      baselineVolumes(2000, 4000, 8000),
    ),
    ...withVolumes('monitoring', ['m6i.12xlarge'], baselineVolumes(16_000)),
  ];
}

/** Returns the smaller machines that TiDB documents for tests. */
export function awsTestMachines(): CatalogueMachine[] {
  return [
    ...withVolumes('tikv', ['m6i.2xlarge'], baselineVolumes(200, 500, 1000, 2000)),
    ...withVolumes('tidb', ['c6i.2xlarge'], baselineVolumes(tidbGigabytes)),
    ...withVolumes('pd', ['c6i.xlarge'], baselineVolumes(200)),
    ...withVolumes('tiflash', ['c6i.8xlarge'], baselineVolumes(200, 1000)),
    machineOf('c6i.xlarge', 'tiproxy'),
    ...withVolumes('ticdc', ['c6i.2xlarge'], baselineVolumes(200)),
  ];
}

/** Returns volumes of these sizes in GB, with the baseline IOPS and throughput that gp3 includes for free. */
function baselineVolumes(...sizes: number[]): Volume[] {
  return sizes.map((gigabytes) => ({ gigabytes, iops: gp3.freeIops, mibps: gp3.freeMibps }));
}

/** Returns a machine for each combination of an instance type and a volume. */
function withVolumes(role: string, names: readonly InstanceName[], volumes: readonly Volume[]) {
  return names.flatMap((name) => volumes.map((volume) => withVolume(machineOf(name, role), volume)));
}

function machineOf(name: InstanceName, role: string): CatalogueMachine {
  const { cores, memoryGib, localGib, hourly } = awsInstances[name];
  return {
    name,
    cpuCores: cores,
    memoryBytes: memoryGib * gib,
    diskBytes: localGib * gib,
    price: hourly,
    for: [role],
  };
}

/** Returns a TiKV machine on its local disk. The disk's bandwidth is computed as its write IOPS times 4 KiB. */
function withLocalDisk(name: keyof typeof localDisks): CatalogueMachine {
  const { reads: readIops, writes: writeIops } = localDisks[name];
  const diskBytesPerSecond = Math.floor((writeIops * 4096) / mib) * mib;
  return { ...machineOf(name, 'tikv'), diskIops: readIops, diskBytesPerSecond };
}

function withVolume(machine: CatalogueMachine, volume: Volume): CatalogueMachine {
  const { gigabytes, iops, mibps } = volume;
  return {
    ...machine,
    name: `${machine.name}+gp3-${gigabytes / 1000}t-${iops / 1000}k`,
    diskBytes: gigabytes * 1e9,
    // The `size` command judges the speed of TiKV's disks only, so the other machines state no speed.
    ...(machine.for?.includes('tikv') && { diskIops: iops, diskBytesPerSecond: mibps * mib }),
    price: (machine.price ?? 0) + volumeCost(volume) / hoursPerMonth,
  };
}
