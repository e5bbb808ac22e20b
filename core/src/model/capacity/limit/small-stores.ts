/** Finds the TiKV and TiFlash nodes on smaller machines than TiDB's documentation asks for. */

import { advisedShapes, type NodeShape, testShapes } from '../../../base/facts/hardware';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { instancesOf } from '../../sizing/components';
import { coresOf } from '../../sizing/core-pools';
import { memoryOf } from '../../sizing/hardware';

export interface SmallStore {
  readonly instance: Instance;
  /** The store's part of its machine. Undefined if no file gives it. */
  readonly cpuCores: number | undefined;
  readonly memoryBytes: number | undefined;
  /** True if the store is below even the minimum for tests. */
  readonly isBelowTests: boolean;
}

/** The fraction of an advised machine that counts as enough, because a Pod has only what the system leaves of its Node. */
const usableShare = 0.85;

/** Returns the stores below the minimum for production. Those below the minimum for tests come first. */
export function smallStoresOf(cluster: Cluster): SmallStore[] {
  const stores = instancesOf(cluster, 'tikv');
  const [cores, memories] = [coresOf(stores), memoryOf(stores)];
  return stores
    .flatMap((instance, at) => {
      const [cpuCores, memoryBytes] = [cores[at], memories[at]];
      return isBelow(cpuCores, memoryBytes, advisedShapes.physical.tikv)
        ? { instance, cpuCores, memoryBytes, isBelowTests: isBelow(cpuCores, memoryBytes, testShapes.tikv) }
        : [];
    })
    .sort((a, b) => Number(b.isBelowTests) - Number(a.isBelowTests));
}

/** The smallest TiFlash of TiDB's capacity-planning text. Its page on hardware asks for 32 cores even in tests. */
export const leastTiflash = advisedShapes.textbook.tiflash;

/** Returns the TiFlash nodes that have less than `leastTiflash`. */
export function smallTiflashOf(cluster: Cluster): Instance[] {
  const nodes = cluster.instances.filter(({ role }) => role === 'tiflash');
  const [cores, memories] = [coresOf(nodes), memoryOf(nodes)];
  return nodes.filter((_, at) => isBelow(cores[at], memories[at], leastTiflash));
}

function isBelow(
  cpuCores: number | undefined,
  memoryBytes: number | undefined,
  least: Omit<NodeShape, 'diskBytes'>,
) {
  return (
    (cpuCores ?? least.cpuCores) < usableShare * least.cpuCores ||
    (memoryBytes ?? least.memoryBytes) < usableShare * least.memoryBytes
  );
}
