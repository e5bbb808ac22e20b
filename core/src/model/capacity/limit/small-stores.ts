/** TiKV on less than the machine that TiDB's documentation asks for. */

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
      const isBelow = (least: Omit<NodeShape, 'diskBytes'>) =>
        (cpuCores ?? least.cpuCores) < usableShare * least.cpuCores ||
        (memoryBytes ?? least.memoryBytes) < usableShare * least.memoryBytes;
      return isBelow(advisedShapes.physical.tikv)
        ? { instance, cpuCores, memoryBytes, isBelowTests: isBelow(testShapes.tikv) }
        : [];
    })
    .sort((a, b) => Number(b.isBelowTests) - Number(a.isBelowTests));
}
