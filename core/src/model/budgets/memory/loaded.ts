/** The memory budgets under the plan's workload. */

import { cached } from '../../../base/collections/maps';
import type { Role } from '../../../base/facts/roles';
import { derived } from '../../../engines/formula/formula';
import type { Description } from '../../description/describe';
import { value } from '../../sizing/given';
import { grown } from '../../sizing/growing';
import { type LoadName, type ProcessNeeds, underLoad } from '../../sizing/memory/process-needs';
import { type MemoryBudget, machineBudgets } from './machines';

/** The memory budget of each machine and Pod with all nodes up, `month` months from now, in the order of the file. */
export function memoryBudgetsOf({ demand }: Description, month: number): readonly MemoryBudget[] {
  const { sheet, growing, subject } = demand;
  const count = (role: Role) => subject.cluster.instances.filter((one) => one.role === role).length;
  const loads: Partial<Record<Role, readonly [LoadName, string, 'data' | 'queries', number]>> = {
    tikv: ['peers_per_store', 'peers_per_store', 'data', 1],
    pd: ['regions_count', 'regions_count', 'data', 1],
    tidb: ['open_connections', 'connections', 'queries', count('tidb')],
    tiproxy: ['open_connections', 'connections', 'queries', count('tiproxy')],
  };
  const equal = new Map<ProcessNeeds, ProcessNeeds>();
  return machineBudgets(subject.cluster, subject.plan, ({ role }, idle) =>
    cached(equal, idle, () => {
      const [name, formula, grows, sharers] = loads[role] ?? [];
      const today = formula && sheet.value(formula);
      if (!name || !today || !grows || !sharers) return idle;
      const mid = grown(today, growing[grows], month, 'mid') / sharers;
      return underLoad(idle, name, value(mid, derived));
    }),
  );
}
