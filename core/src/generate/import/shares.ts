/**
 * Infers the size of a machine, and the limits of each process on it. TiDB's table CLUSTER_HARDWARE reports only what
 * each process may use.
 */

import { sum } from '../../base/collections/sum';
import type { ImportedNode } from '../../input/import/inventory';

/** Logical cores, and memory in bytes. Unknown values are absent. */
export interface CoresAndMemory {
  readonly cores?: number;
  readonly memoryBytes?: number;
}

/**
 * A process counts as unlimited if it reports at least this fraction of the machine's memory. The tolerance is needed
 * because TiKV and the Go programs count a machine's memory slightly differently.
 */
const wholeMemoryShare = 0.9;
/** The numbers of hardware threads that a physical core may have. */
const threadsPerCore = [1, 2, 4, 8];

/**
 * Returns true if a process can use all cores of its machine. In TiKV's report, NUMA binding and quotas reduce the
 * logical cores, while the physical cores are always those of the whole machine (TiKV, diagnostics/sys.rs). An
 * unlimited process therefore reports a whole number of threads for each physical core.
 */
function seesAllCores({ cores, physicalCores }: ImportedNode): boolean {
  return physicalCores === undefined || threadsPerCore.some((threads) => cores === threads * physicalCores);
}

/** Returns the cores and memory of the machine that these processes run on. */
export function machineOf(processes: readonly ImportedNode[]): CoresAndMemory {
  const maxOf = (values: readonly (number | undefined)[]) =>
    Math.max(0, ...values.map((value) => value ?? 0));
  // An unlimited process reports the machine's cores. If every process is limited, guess two threads per physical core.
  // The guess is used only if the limits add up to more; otherwise the cores stay unknown.
  const assumedThreads = 2 * maxOf(processes.map(({ physicalCores }) => physicalCores));
  const isOverbooked = sum(processes.map(({ cores = 0 }) => cores)) > assumedThreads;
  const cores =
    maxOf(processes.filter(seesAllCores).map((node) => node.cores)) || (isOverbooked ? assumedThreads : 0);
  const memoryBytes = maxOf(processes.map((node) => node.memoryBytes));
  return { ...(cores > 0 && { cores }), ...(memoryBytes > 0 && { memoryBytes }) };
}

/** Returns the limits of a process. A memory limit is detected only if another process on the machine reports more. */
export function processLimitsOf(
  { cores, memoryBytes }: ImportedNode,
  machine: CoresAndMemory,
): CoresAndMemory {
  return {
    ...(cores !== undefined && cores !== machine.cores && { cores }),
    ...(memoryBytes !== undefined &&
      memoryBytes < wholeMemoryShare * (machine.memoryBytes ?? 0) && { memoryBytes }),
  };
}
