/** Computes the memory budgets under the plan's workload. */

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
import { type MemoryLoad, memoryLoadsByComponent } from '../../sizing/memory/loads';
import { type MemoryBudget, machineBudgets } from '../../sizing/memory/machines';
import { type ProcessNeeds, underLoad } from '../../sizing/memory/process-needs';

/** A function that adds the loads of one node to its idle process. */
type Loader = (id: string, idle: ProcessNeeds) => ProcessNeeds;

const byMonth = remembered((_: Description) => new Map<number, readonly MemoryBudget[]>());

/** Returns the memory budget of each machine and Pod with all nodes up, `month` months from now, in file order. */
export function memoryBudgetsOf(described: Description, month: number): readonly MemoryBudget[] {
  return cached(byMonth(described), month, () => {
    const { subject } = described.demand;
    const loaders = new Map<string, Loader>(
      [...memoryLoadsByComponent(subject)].map(([component, loads]) => [
        component,
        loaderOf(described, loads, month),
      ]),
    );
    return machineBudgets(
      subject.cluster,
      subject.plan,
      (instance, idle) => loaders.get(componentOf(instance) ?? instance.role)?.(instance.id, idle) ?? idle,
    );
  });
}

/**
 * Returns a loader that gives each node its share of each load, as the capacity judge divides it. All `loads` belong
 * to one component.
 */
function loaderOf(described: Description, loads: readonly MemoryLoad[], month: number): Loader {
  const { demand } = described;
  const { sheet, growing, works } = demand;
  const work = works.find((one) => one.component === loads[0]?.component && one.resource === 'memory');
  const partsByCopied = new Map<number, ReadonlyMap<string, number>>();
  const known = loads.flatMap(({ name, count, factor, grows, copies }) => {
    const today = count === undefined ? undefined : sheet.value(count);
    if (work === undefined || count === undefined || today === undefined) return [];
    const copied = copies === undefined ? 0 : 1;
    const parts = cached(partsByCopied, copied, () =>
      nodeParts(placedFleetOf(described), demand, { ...work, copied }, month),
    );
    const source = tr('this node’s part of {count} in month {month}', { count, month });
    // Round off the floating-point noise, which would make equal nodes look different.
    const partOf = (id: string) => Number(((parts.get(id) ?? 0) * factor).toPrecision(10));
    const given = (id: string) =>
      value(
        lazily((end: End) => partOf(id) * grown(today, growing[grows], month, end)),
        source,
      );
    return { name, partOf, given };
  });
  const equal = new Map<ProcessNeeds, Map<string, ProcessNeeds>>();
  return (id, idle) =>
    known.length === 0
      ? idle
      : cached(
          cached(equal, idle, () => new Map()),
          known.map(({ partOf }) => partOf(id)).join(),
          () =>
            underLoad(
              idle,
              known.map(({ name, given }) => [name, given(id)]),
            ),
        );
}
