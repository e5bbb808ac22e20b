/**
 * Builds a seed: the smallest cluster that uses a given type of machine. To count the machines that a design needs, the
 * seed is sized as in the `size` command.
 */

import { countersOf } from '../../answers/size/count-nodes';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { DimensionName } from '../../base/units/dimension';
import { exactly } from '../../base/units/quantity';
import { withInstances } from '../../input/cluster/as-running';
import type { Planned } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import { withPlanApplied } from '../../workspace/plans';
import { type Arrangement, minMachineCount } from './arrangements';
import { candidateOf, type DesignCandidate, type MachineChoice } from './candidate';
import { type CatalogueHardware, type DesignRole, genericCatalogue, mayRun } from './catalogue';
import { describeCandidate } from './files';
import { machinesOfWantedGrade } from './recommend/grades';
import { nodesPerMachineOf } from './sharing';
import type { Wish } from './wish';

/** The minimum disk of a Write Node. Source: TiDB documentation, tiflash-disaggregated-and-s3. */
export const writeNodeDiskBytes = 200e9;

/**
 * Describes a cluster with the minimum number of nodes: `role` on this hardware, and the other roles on generic
 * machines.
 */
export function seedCluster(
  wish: Wish,
  arrangement: Arrangement,
  role: DesignRole,
  hardware: CatalogueHardware,
): Description {
  const choice = (seedRole: DesignRole): MachineChoice => ({
    machine: {
      ...(seedRole === role
        ? hardware
        : (genericCatalogue().find((one) => one.for?.includes(seedRole)) ?? hardware)),
      name: seedRole,
    },
    count: minMachineCount(arrangement, seedRole),
  });
  const candidate = candidateOf(arrangement, choice);
  if (candidate === undefined) throw new Error('no machine was chosen for a role');
  if (statesHardwareInTopology(wish, candidate, role)) return describeCandidate(wish, candidate);
  const { source } = cached(firstSeeds(wish.plan), `${JSON.stringify(arrangement)} ${role}`, () =>
    describeCandidate(wish, candidate),
  );
  return withHardware(source, role, hardware);
}

/** The first seed of each arrangement and role. Only this seed is written and read as YAML. */
const firstSeeds = remembered((_: Wish['plan']) => new Map<string, Description>());

/**
 * Returns true if settings of the topology follow from the role's hardware: the size of a Pod, the limits of processes
 * that share a machine, or the cache of TiFlash on S3. Otherwise only the plan states the hardware.
 */
function statesHardwareInTopology(wish: Wish, candidate: DesignCandidate, role: DesignRole): boolean {
  return (
    wish.options.platform === 'kubernetes' ||
    nodesPerMachineOf(wish, role, candidate.nodes.tikv.machine) > 1 ||
    (role === 'tidb' && candidate.isPdShared) ||
    (role === 'tiflash' && Boolean(candidate.tiflash?.computeNodes))
  );
}

/** Describes a cluster with other hardware in the plan's section for `role`. */
function withHardware(
  { cluster, plan }: Description['source'],
  role: DesignRole,
  hardware: CatalogueHardware,
): Description {
  const stated = plan?.hardware.get(role)?.cpu;
  if (plan === undefined || stated === undefined) throw new Error('the plan of a seed states no hardware');
  const planned = <D extends DimensionName>(dimension: D, value: number): Planned<D> => ({
    ...stated,
    value: { ...exactly(value), dimension },
  });
  const { cpuCores, memoryBytes, diskBytes, diskIops, diskBytesPerSecond } = hardware;
  // Only the speed of TiKV's disks is judged.
  const speed = role === 'tikv' && {
    ...(diskIops !== undefined && { iops: planned('rate', diskIops) }),
    ...(diskBytesPerSecond !== undefined && {
      bandwidth: planned('byteRate', Math.floor(diskBytesPerSecond)),
    }),
  };
  const section = {
    cpu: planned('cores', cpuCores),
    memory: planned('bytes', Math.floor(memoryBytes)),
    disks: diskBytes === 0 ? [] : [{ size: planned('bytes', Math.floor(diskBytes)), ...speed }],
  };
  const newPlan = { ...plan, hardware: new Map(plan.hardware).set(role, section) };
  // The resources of the first seed would otherwise count as limits of the processes.
  const instances = cluster.instances.map((one) => (one.role === role ? { ...one, resources: {} } : one));
  return describeCluster(withPlanApplied(withInstances(cluster, instances), newPlan), newPlan);
}

/**
 * Returns the arrangement with enough TiFlash Write Nodes for the writes. The design search never changes this count,
 * so it is cautious. It assumes the high estimate of the load, and the usable machine with the fewest cores.
 */
export function withWriteNodes(wish: Wish, arrangement: Arrangement): Arrangement {
  const { tiflash } = arrangement;
  if (!tiflash?.computeNodes) return arrangement;
  const usable = wish.machines.filter((one) => mayRun(one, 'tiflash') && one.diskBytes >= writeNodeDiskBytes);
  const [machine] = machinesOfWantedGrade(wish, arrangement, 'tiflash', usable).toSorted(
    (a, b) => a.cpuCores - b.cpuCores,
  );
  if (machine === undefined) return arrangement;
  const seed = seedCluster(wish, arrangement, 'tiflash', machine);
  const counter = countersOf(seed, seed.demand).find(({ component }) => component === 'tiflash-write');
  const stores = counter?.count({ month: wish.options.horizon, end: 'high' }) ?? 0;
  return { ...arrangement, tiflash: { ...tiflash, stores: Math.max(stores, tiflash.stores) } };
}
