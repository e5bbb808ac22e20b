/**
 * Chooses the family of units in which sizes are printed: decimal (GB) or binary (GiB). The choice follows the user's
 * files.
 */

import { remembered } from '../../base/collections/remembered';
import { isFileSystemOf } from '../../base/facts/hardware';
import { printBytes } from '../../base/units/print';
import type { ByteFamily } from '../../base/units/unit';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';

export interface Families {
  /** The units for data and disks. */
  readonly data: ByteFamily;
  /** The units for a disk that is printed without an amount of data beside it. */
  readonly disk: ByteFamily;
  readonly memory: ByteFamily;
  /** The result of `writtenDisksOf`. */
  readonly writtenDisks?: ReadonlyMap<number, number>;
}

/**
 * Returns the families in which the plan writes its sizes. If only the topology gives a size (`16G` in systemd,
 * `500Gi` in Kubernetes), the family is binary. The data falls back to the family of the disks.
 */
export function familiesOf(cluster: Cluster, plan: Plan | undefined): Families {
  const machines = plan === undefined ? [] : [...plan.hosts.values(), ...plan.hardware.values()];
  const isInTopology = (resource: 'diskBytes' | 'memoryBytes') =>
    cluster.instances.some(({ resources }) => {
      const origin = resources[resource]?.origin;
      return origin !== undefined && origin !== 'plan';
    });
  const [disk = isInTopology('diskBytes') ? 'binary' : 'decimal'] = machines.flatMap(({ disks }) =>
    disks.flatMap(({ size }) => size?.value.family ?? []),
  );
  const [memory = isInTopology('memoryBytes') ? 'binary' : 'decimal'] = machines.flatMap(
    (machine) => machine.memory?.value.family ?? [],
  );
  const statedSize = plan?.workload.data ?? plan?.workload.tables[0]?.size ?? plan?.observed.storeUsed;
  return {
    data: statedSize?.value.family ?? disk,
    disk,
    memory,
    writtenDisks: writtenDisksOf(cluster),
  };
}

/**
 * Returns the bytes that the user's files give the disks, by the bytes that a dump shows for the file systems on
 * them. A disk whose sizes differ by more than a file system explains is left out.
 */
export const writtenDisksOf = remembered((cluster: Cluster): ReadonlyMap<number, number> => {
  const { instances, running, writtenDisks } = cluster.proposed?.today ?? cluster;
  const pairs = running?.written.instances.flatMap(({ resources }, index): [number, number][] => {
    const [written, measured] = [resources.diskBytes?.value, instances[index]?.resources.diskBytes?.value];
    return written && measured && isFileSystemOf(measured, written) ? [[measured, written]] : [];
  });
  return writtenDisks ?? new Map(pairs);
});

/** Returns the units in which a size was probably written: decimal if it is a whole number of MB but not of GiB. */
export function familyOf(bytes: number): ByteFamily {
  return bytes % 1e6 === 0 && bytes % 2 ** 30 !== 0 ? 'decimal' : 'binary';
}

/** Prints a disk that is to be bought. A vendor knows it by the size that the user wrote, and not by its file system. */
export function printDisk(bytes: number, { writtenDisks, disk }: Families): string {
  // A size that was written into a plan has three digits.
  const [, written] =
    [...(writtenDisks ?? [])].find(([measured]) => Math.abs(bytes / measured - 1) <= 0.005) ?? [];
  return written ? printBytes(written, familyOf(written)) : printBytes(bytes, disk);
}
