/** TiKV and TiFlash on less than the machine that TiDB's documentation asks for. */

import { advisedShapes, type NodeShape, testShapes } from '../../../base/facts/hardware';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { instancesOf } from '../../sizing/components';
import { coresOf } from '../../sizing/core-pools';
import { memoryOf } from '../../sizing/hardware';

export interface SmallStore {
  readonly instance: Instance;
  /** Its part of the machine; undefined where no file gives it. */
  readonly cpuCores: number | undefined;
  readonly memoryBytes: number | undefined;
  /** It has less than even a test needs. */
  readonly isBelowTests: boolean;
}

/** A Pod gets only what the system leaves of its Node, so this share of a machine counts as all of it. */
const usableShare = 0.85;

/** The stores below the least for production. Those below the least for tests come first. */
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
