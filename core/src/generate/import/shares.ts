/** Tells a process's share of a machine from the machine. CLUSTER_HARDWARE reports what each process may use. */

import { sum } from '../../base/collections/sum';
import type { ImportedNode } from '../../input/import/inventory';

/** Logical cores and bytes. What is not known is absent. */
export interface Amounts {
  readonly cores?: number;
  readonly memoryBytes?: number;
}

/** TiKV and the programs in Go count the memory of one machine a little differently. */
const sameMemory = 0.9;
const threadsOfCore = [1, 2, 4, 8];

/**
 * TiKV's logical cores are what NUMA binding and quota leave it, and its physical cores are the machine's (TiKV,
 * diagnostics/sys.rs). A whole machine has the same number of threads on each core.
 */
function seesAllCores({ cores, physicalCores }: ImportedNode): boolean {
  return physicalCores === undefined || threadsOfCore.some((threads) => cores === threads * physicalCores);
}

/** The machine that these processes run on. Shares alone give its cores only where they add up to more than it can have. */
export function machineOf(neighbours: readonly ImportedNode[]): Amounts {
  const most = (values: readonly (number | undefined)[]) => Math.max(0, ...values.map((value) => value ?? 0));
  const threads = 2 * most(neighbours.map(({ physicalCores }) => physicalCores));
  const isOverbooked = sum(neighbours.map(({ cores = 0 }) => cores)) > threads;
  const cores =
    most(neighbours.filter(seesAllCores).map((node) => node.cores)) || (isOverbooked ? threads : 0);
  const memoryBytes = most(neighbours.map((node) => node.memoryBytes));
  return { ...(cores > 0 && { cores }), ...(memoryBytes > 0 && { memoryBytes }) };
}

/** What a process is limited to. A limit on memory shows only beside a process that reports more. */
export function shareOf({ cores, memoryBytes }: ImportedNode, machine: Amounts): Amounts {
  return {
    ...(cores !== undefined && cores !== machine.cores && { cores }),
    ...(memoryBytes !== undefined &&
      memoryBytes < sameMemory * (machine.memoryBytes ?? 0) && { memoryBytes }),
  };
}
