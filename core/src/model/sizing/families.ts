/** Decides whether sizes are printed in GB or GiB, following the units that the user writes. */

import type { ByteFamily } from '../../base/units/unit';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';

export interface Families {
  /** The units for data and disks. */
  readonly data: ByteFamily;
  /** The units for a disk that is printed without an amount of data beside it. */
  readonly disk: ByteFamily;
  readonly memory: ByteFamily;
}

/**
 * Returns the units of the plan's data, or else of its disks and memory. Sizes in a topology (`16G` in systemd,
 * `500Gi` in Kubernetes) count as binary.
 */
export function familiesOf(cluster: Cluster, plan: Plan | undefined): Families {
  const machines = plan === undefined ? [] : [...plan.hosts.values(), ...plan.hardware.values()];
  const stated = (what: 'diskBytes' | 'memoryBytes') =>
    cluster.instances.some(({ resources }) => {
      const origin = resources[what]?.origin;
      return origin !== undefined && origin !== 'plan';
    });
  const [disk = stated('diskBytes') ? 'binary' : 'decimal'] = machines.flatMap(({ disks }) =>
    disks.flatMap(({ size }) => size?.value.family ?? []),
  );
  const [memory = stated('memoryBytes') ? 'binary' : 'decimal'] = machines.flatMap(
    (machine) => machine.memory?.value.family ?? [],
  );
  return { data: plan?.workload.data?.value.family ?? disk, disk, memory };
}
