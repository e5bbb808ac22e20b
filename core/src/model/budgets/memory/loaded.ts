/**
 * Computes the memory budgets under the plan's workload. A *load* is a count of things that use memory in a process,
 * such as connections or Regions. A process needs its idle memory plus the memory for its loads.
 */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { tr } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import { type MemoryRole, memoryRoles } from '../../../input/formats/plan/plan';
import { placedFleetOf } from '../../capacity/assumed-domains';
import { workFractionsByNode } from '../../capacity/node-parts';
import type { Description } from '../../description/describe';
import { componentOf } from '../../sizing/components';
import { amountAfterGrowth } from '../../sizing/forecast/growing';
import { givenValue } from '../../sizing/given';
import { type IntervalEnd, lazyInterval } from '../../sizing/intervals';
import { type MemoryLoad, memoryLoadsByComponent } from '../../sizing/memory/loads';
import { type BudgetedProcess, type MemoryBudget, machineBudgets } from '../../sizing/memory/machines';
import { type ProcessNeeds, underLoad } from '../../sizing/memory/process-needs';

/** A function that returns the memory needs of the node `id` under its loads, given its needs when idle. */
type AddLoads = (id: string, idle: ProcessNeeds) => ProcessNeeds;

const budgetsCache = remembered((_: Description) => new Map<number, readonly MemoryBudget[]>());

const measuredCache = remembered((_: Description) => new Map<number, readonly MemoryBudget[]>());

/**
 * Returns the memory budget of each machine and Pod with all nodes up, `month` months from now, in file order. What was
 * measured beyond the estimate is a part of its own. It changes no status, because `observed.ts` judges measurements.
 */
export function memoryBudgetsOf(described: Description, month: number): readonly MemoryBudget[] {
  const [budgets, surplus] = [estimatedBudgetsOf(described, month), measuredSurplusOf(described)];
  if (surplus.size === 0) return budgets;
  return cached(measuredCache(described), month, () =>
    budgets.map((budget) => {
      const added = budget.instances.flatMap(({ id }) => {
        const bytes = surplus.get(id);
        return bytes === undefined ? [] : { name: 'measured' as const, of: id, bytes: exactly(bytes) };
      });
      if (added.length === 0) return budget;
      const { parts, neededBytes } = budget;
      const addedBytes = sum(added.map(({ bytes }) => bytes.mid));
      return {
        ...budget,
        parts: [...parts, ...added],
        neededBytes: lazyInterval((end) => neededBytes[end] + addedBytes),
      };
    }),
  );
}

/**
 * Returns by how many bytes each process exceeds its estimate, by its id. A measurement is that of the fullest process of
 * its role. One that does not fit the memory is a mistake, and is left out.
 */
const measuredSurplusOf = remembered((described: Description): ReadonlyMap<string, number> => {
  const surplus = new Map<string, number>();
  for (const role of memoryRoles) {
    const observedBytes = described.demand.subject.plan?.observed[`${role}Memory`]?.value.mid;
    if (observedBytes === undefined) continue;
    const bytes =
      observedBytes - Math.max(...estimatedProcessesOf(described, role).map(({ needs }) => needs.bytes));
    for (const budget of estimatedBudgetsOf(described, 0))
      for (const { instance, needs, capBytes } of budget.processes) {
        const fits = observedBytes <= (capBytes ?? budget.totalBytes ?? 0);
        if (instance.role === role && bytes > 0 && needs.isComplete && fits) surplus.set(instance.id, bytes);
      }
  }
  return surplus;
});

/** Returns the processes of a role with the needs that are estimated for today. */
export function estimatedProcessesOf(described: Description, role: MemoryRole): BudgetedProcess[] {
  return estimatedBudgetsOf(described, 0)
    .flatMap(({ processes }) => processes)
    .filter(({ instance }) => instance.role === role);
}

function estimatedBudgetsOf(described: Description, month: number): readonly MemoryBudget[] {
  return cached(budgetsCache(described), month, () => {
    const { subject } = described.demand;
    const addLoadsByComponent = new Map<string, AddLoads>(
      [...memoryLoadsByComponent(subject)].map(([component, loads]) => [
        component,
        loadAdderOf(described, loads, month),
      ]),
    );
    return machineBudgets(
      subject.cluster,
      subject.plan,
      (instance, idle) =>
        addLoadsByComponent.get(componentOf(instance) ?? instance.role)?.(instance.id, idle) ?? idle,
    );
  });
}

/** Returns a function that adds a node's share of each load to its idle needs. All `loads` belong to one component. */
function loadAdderOf(described: Description, loads: readonly MemoryLoad[], month: number): AddLoads {
  const { demand } = described;
  const { sheet, growing, works } = demand;
  const work = works.find((one) => one.component === loads[0]?.component && one.resource === 'memory');
  const fractionsCache = new Map<number, ReadonlyMap<string, number>>();
  const knownLoads = loads.flatMap(({ name, countFormula, factor, growsWith, copies }) => {
    const countToday = countFormula === undefined ? undefined : sheet.value(countFormula);
    if (work === undefined || countFormula === undefined || countToday === undefined) return [];
    // With 1, the load is divided among the nodes in proportion to their copies. With 0, in proportion to their
    // queries.
    const shareByCopies = copies === undefined ? 0 : 1;
    const fractionById = cached(fractionsCache, shareByCopies, () =>
      workFractionsByNode(placedFleetOf(described), demand, { ...work, shareByCopies }, month),
    );
    const source = tr('this node’s part of {count} in month {month}', { count: countFormula, month });
    // `factor` turns the count into a total over all nodes. The rounding removes floating-point noise, which would
    // make equal nodes look different.
    const multiplierOf = (id: string) => Number(((fractionById.get(id) ?? 0) * factor).toPrecision(10));
    const inputOf = (id: string) =>
      givenValue(
        lazyInterval(
          (end: IntervalEnd) =>
            multiplierOf(id) * amountAfterGrowth(countToday, growing[growsWith], month, end),
        ),
        source,
      );
    return { name, partOf: multiplierOf, given: inputOf };
  });
  // Nodes with the same idle needs and the same shares of the loads get the same result object.
  const needsCache = new Map<ProcessNeeds, Map<string, ProcessNeeds>>();
  return (id, idle) =>
    knownLoads.length === 0
      ? idle
      : cached(
          cached(needsCache, idle, () => new Map()),
          knownLoads.map(({ partOf: multiplierOf }) => multiplierOf(id)).join(),
          () =>
            underLoad(
              idle,
              knownLoads.map(({ name, given: inputOf }) => [name, inputOf(id)]),
            ),
        );
}
