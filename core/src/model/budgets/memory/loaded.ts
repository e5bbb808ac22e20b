/** The memory budgets under the plan's workload. */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { tr } from '../../../base/messages/message';
import { placedFleetOf } from '../../capacity/assumed-domains';
import { nodeParts } from '../../capacity/node-parts';
import type { Description } from '../../description/describe';
import { componentOf } from '../../sizing/components';
import { value } from '../../sizing/given';
import { type End, grown } from '../../sizing/growing';
import { lazily } from '../../sizing/intervals';
import { type MemoryLoad, memoryLoadsOf } from '../../sizing/memory/loads';
import { type MemoryBudget, machineBudgets } from '../../sizing/memory/machines';
import { type ProcessNeeds, underLoad } from '../../sizing/memory/process-needs';

/** Puts a load on the process of one node. */
type Loader = (id: string, idle: ProcessNeeds) => ProcessNeeds;

const byMonth = remembered((_: Description) => new Map<number, readonly MemoryBudget[]>());

/** The memory budget of each machine and Pod with all nodes up, `month` months from now, in the order of the file. */
export function memoryBudgetsOf(described: Description, month: number): readonly MemoryBudget[] {
  return cached(byMonth(described), month, () => {
    const { subject } = described.demand;
    const loaders = new Map<string, Loader | undefined>(
      memoryLoadsOf(subject).map((load) => [load.component, judgedLoader(described, load, month)]),
    );
    return machineBudgets(
      subject.cluster,
      subject.plan,
      (instance, idle) => loaders.get(componentOf(instance) ?? instance.role)?.(instance.id, idle) ?? idle,
    );
  });
}

/** Each node gets the part that the judge gives it. */
function judgedLoader(described: Description, load: MemoryLoad, month: number): Loader | undefined {
  const { demand } = described;
  const work = demand.works.find((one) => one.component === load.component && one.resource === 'memory');
  if (work === undefined || load.count === undefined) return undefined;
  const parts = nodeParts(placedFleetOf(described), demand, work, month);
  return loaderOf(described, load, month, (id) => parts.get(id) ?? 0);
}

function loaderOf(
  { demand: { sheet, growing } }: Description,
  { name, count, factor, grows }: MemoryLoad,
  month: number,
  partOf: (id: string) => number,
): Loader | undefined {
  const today = count === undefined ? undefined : sheet.value(count);
  if (count === undefined || today === undefined) return undefined;
  const source = tr('this node’s part of {count} in month {month}', { count, month });
  const equal = new Map<ProcessNeeds, Map<number, ProcessNeeds>>();
  return (id, idle) => {
    // The last digits of a part are noise, which would tell equal nodes apart.
    const part = Number((partOf(id) * factor).toPrecision(10));
    const at = (end: End) => part * grown(today, growing[grows], month, end);
    const make = () => underLoad(idle, name, value(lazily(at), source));
    return cached(
      cached(equal, idle, () => new Map()),
      part,
      make,
    );
  };
}
