/** Decides which nodes of a design share a machine, and how they divide it. */

import { advisedShapes, advisedStoreBytes } from '../../base/facts/hardware';
import type { Hardware, Role } from './catalogue';
import type { Wish } from './wish';

/** Returns true if the plan allows `role` to share machines. Always false on Kubernetes, whose scheduler decides that. */
export function mayShare({ plan, options }: Wish, role: 'pd' | 'tikv'): boolean {
  return plan.sharing.includes(role) && options.platform !== 'kubernetes';
}

/** The most stores on one machine: their ports begin at 20160, and their status ports at 20180. */
const storesMost = 20;

/**
 * Returns the fewest stores that divide the disk into at most 4 TB each, as long as each store keeps the cores and
 * memory for production.
 */
export function storesFor({ cpuCores, memoryBytes, diskBytes }: Hardware): number {
  const store = advisedShapes.physical.tikv;
  const room = Math.floor(Math.min(cpuCores / store.cpuCores, memoryBytes / store.memoryBytes, storesMost));
  return Math.max(1, Math.min(room, Math.ceil(diskBytes / advisedStoreBytes)));
}

/** Returns the number of nodes of a role on one machine. */
export function nodesOn(wish: Wish, role: Role, hardware: Hardware): number {
  return role === 'tikv' && mayShare(wish, role) ? storesFor(hardware) : 1;
}

/**
 * Returns the memory in bytes for a TiDB that shares a machine with PD. PD keeps its production minimum, or a third
 * of a small machine.
 */
export function tidbMemoryBesidePd({ memoryBytes }: Hardware): number {
  return memoryBytes - Math.min(advisedShapes.physical.pd.memoryBytes, memoryBytes / 3);
}
