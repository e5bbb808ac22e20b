/** Whether sizes are told in GB or in GiB: as the user writes them. */

import type { ByteFamily } from '../../base/units/unit';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';

export interface Families {
  /** Of data and disks. */
  readonly data: ByteFamily;
  /** Of a disk that stands alone, without data beside it. */
  readonly disk: ByteFamily;
  readonly memory: ByteFamily;
}

/**
 * The plan's data decides, else its disks and memory. What a topology says itself (`16G` of systemd, `500Gi` of
 * Kubernetes) is counted in powers of two.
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
