/** Chooses the memory to buy for a machine or Pod whose size no file gives. */

import { cached } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { isOnOneMachine } from '../../../input/formats/plan/trial-cluster';
import { componentOf } from '../../sizing/components';
import type { Demand } from '../../sizing/demand';
import type { MemoryBudget } from '../../sizing/memory/machines';
import { lacksDataAndQueries } from '../../sizing/subject';

/**
 * Adds `advisedBytes` to the budgets of unknown size. It is the sum of the sizes that sizing assumes for the processes.
 * If they need more, it is the next power of two, because memory is sold in such sizes. A Pod whose need is known
 * gets no advice if its request covers the need.
 */
export function withAdvisedMemory(
  budgets: readonly MemoryBudget[],
  { sheet, subject }: Demand,
): MemoryBudget[] {
  // The sizes for production are no advice for a machine that only tries TiDB out.
  if (lacksDataAndQueries(subject) && isOnOneMachine(subject.cluster)) return [...budgets];
  const bytesByRole = new Map<string, number>();
  const bytesOf = (role: string) =>
    cached(bytesByRole, role, () => sheet.value(`${role}_node_memory`)?.mid ?? 0);
  return budgets.map((budget) => {
    const { totalBytes, instances, neededBytes } = budget;
    if (totalBytes !== null) return budget;
    const requestedBytes = instances[0]?.resources.requestedMemoryBytes?.value ?? 0;
    if (budget.isComplete && neededBytes.mid <= requestedBytes) return { requestedBytes, ...budget };
    const assumed = sum(instances.map((one) => (componentOf(one) ? bytesOf(one.role) : 0)));
    const requested = requestedBytes > 0 && { requestedBytes };
    if (neededBytes.mid <= assumed) return { advisedBytes: assumed, ...requested, ...budget };
    const advisedBytes = 2 ** Math.ceil(Math.log2(neededBytes.mid));
    return { advisedBytes, isAdvisedByNeed: true, ...requested, ...budget };
  });
}
