/** Separates a process's share of a machine from the whole machine. CLUSTER_HARDWARE reports what each process may use. */

import { sum } from '../../base/collections/sum';
import type { ImportedNode } from '../../input/import/inventory';

/** Logical cores, and memory in bytes. Unknown values are absent. */
export interface Amounts {
  readonly cores?: number;
  readonly memoryBytes?: number;
}

/**
 * The ratio above which two memory sizes count as equal. TiKV and the Go programs count a machine's memory slightly
 * differently.
 */
const sameMemory = 0.9;
const threadsOfCore = [1, 2, 4, 8];

/**
 * Returns true if a process can use the whole machine. TiKV reports its logical cores after NUMA binding and quota,
 * but the machine's physical cores (TiKV, diagnostics/sys.rs). A whole machine has the same number of threads on each
 * core.
 */
function seesAllCores({ cores, physicalCores }: ImportedNode): boolean {
  return physicalCores === undefined || threadsOfCore.some((threads) => cores === threads * physicalCores);
}

/**
 * Returns the machine that these processes run on. If all of them are limited, its cores are known only if the limits
 * add up to more than the machine can have.
 */
export function machineOf(processes: readonly ImportedNode[]): Amounts {
  const most = (values: readonly (number | undefined)[]) => Math.max(0, ...values.map((value) => value ?? 0));
  const threads = 2 * most(processes.map(({ physicalCores }) => physicalCores));
  const isOverbooked = sum(processes.map(({ cores = 0 }) => cores)) > threads;
  const cores =
    most(processes.filter(seesAllCores).map((node) => node.cores)) || (isOverbooked ? threads : 0);
  const memoryBytes = most(processes.map((node) => node.memoryBytes));
  return { ...(cores > 0 && { cores }), ...(memoryBytes > 0 && { memoryBytes }) };
}

/** Returns the limits of a process. A memory limit is detected only if another process on the machine reports more. */
export function shareOf({ cores, memoryBytes }: ImportedNode, machine: Amounts): Amounts {
  return {
    ...(cores !== undefined && cores !== machine.cores && { cores }),
    ...(memoryBytes !== undefined &&
      memoryBytes < sameMemory * (machine.memoryBytes ?? 0) && { memoryBytes }),
  };
}
