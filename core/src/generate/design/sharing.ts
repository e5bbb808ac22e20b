/** Decides which nodes of a design share a machine, and how they divide it. */

import { advisedShapes, advisedStoreBytes } from '../../base/facts/hardware';
import { newParts } from '../../model/sizing/memory/division';
import type { CatalogueHardware, DesignRole } from './catalogue';
import type { Wish } from './wish';

/** Returns true if the plan allows `role` to share machines. Always false on Kubernetes, whose scheduler decides that. */
export function mayShare({ plan, options }: Wish, role: 'pd' | 'tikv'): boolean {
  return plan.sharing.includes(role) && options.platform !== 'kubernetes';
}

/** The limit of stores on one machine. Their ports begin at 20160, and would run into the status ports at 20180. */
const maxStores = 20;

/**
 * Returns how many stores to run on one machine: just enough that each has at most 4 TB of disk. The number is capped
 * so that each store still gets the cores and memory advised for production.
 */
export function storesFor({ cpuCores, memoryBytes, diskBytes }: CatalogueHardware): number {
  const advisedStore = advisedShapes.physical.tikv;
  const affordableStores = Math.floor(
    Math.min(cpuCores / advisedStore.cpuCores, memoryBytes / advisedStore.memoryBytes, maxStores),
  );
  return Math.max(1, Math.min(affordableStores, Math.ceil(diskBytes / advisedStoreBytes)));
}

/** Returns the number of nodes of a role on one machine. */
export function nodesPerMachineOf(wish: Wish, role: DesignRole, hardware: CatalogueHardware): number {
  return role === 'tikv' && mayShare(wish, role) ? storesFor(hardware) : 1;
}

/**
 * Returns the memory in bytes for a TiDB that shares a machine with PD. PD keeps its production minimum, or a third
 * of a small machine.
 */
export function tidbMemoryBesidePd({ memoryBytes }: CatalogueHardware): number {
  return (
    newParts(memoryBytes, ['tidb'], Math.min(advisedShapes.physical.pd.memoryBytes, memoryBytes / 3))[0] ?? 0
  );
}
