/** Which nodes of a design share a machine, and what each gets of it. */

import { advisedShapes, advisedStoreBytes } from '../../base/facts/hardware';
import type { Hardware, Role } from './catalogue';
import type { Wish } from './wish';

/** Only a plan can allow it. On Kubernetes, the scheduler decides which Pods share a Node. */
export function mayShare({ plan, options }: Wish, role: 'pd' | 'tikv'): boolean {
  return plan.sharing.includes(role) && options.platform !== 'kubernetes';
}

/** Stores take the ports from 20160, and their status ports begin at 20180. */
const storesMost = 20;

/** The fewest stores of at most 4 TB, as far as each keeps the cores and the memory that TiDB asks for in production. */
export function storesFor({ cpuCores, memoryBytes, diskBytes }: Hardware): number {
  const store = advisedShapes.physical.tikv;
  const room = Math.floor(Math.min(cpuCores / store.cpuCores, memoryBytes / store.memoryBytes, storesMost));
  return Math.max(1, Math.min(room, Math.ceil(diskBytes / advisedStoreBytes)));
}

/** The nodes of a role on one of its machines. */
export function nodesOn(wish: Wish, role: Role, hardware: Hardware): number {
  return role === 'tikv' && mayShare(wish, role) ? storesFor(hardware) : 1;
}

/** Bytes for TiDB beside PD. PD keeps what it is asked to have in production, or a third of a smaller machine. */
export function tidbMemoryBesidePd({ memoryBytes }: Hardware): number {
  return memoryBytes - Math.min(advisedShapes.physical.pd.memoryBytes, memoryBytes / 3);
}
