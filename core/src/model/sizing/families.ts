/**
 * Chooses the family of units in which sizes are printed: decimal (GB) or binary (GiB). The choice follows the user's
 * files.
 */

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
  return { data: statedSize?.value.family ?? disk, disk, memory };
}
