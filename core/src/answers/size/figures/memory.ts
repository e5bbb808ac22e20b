/**
 * Turns the memory budgets and the block caches into figures, so that `--explain` can show how they are computed. A
 * figure is a named value with its derivation, the tree of values behind it.
 */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Template, tr } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import type { Derivation } from '../../../engines/formula/derivation';
import { derivedSource } from '../../../engines/formula/formula';
import { equalBudgets } from '../../../model/budgets/budgets';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import { partTitle } from '../../../model/budgets/part-names';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { instancesOf, machineOf } from '../../../model/sizing/components';
import type { MemoryBudget } from '../../../model/sizing/memory/machines';
import { idleNeeds } from '../../../model/sizing/memory/process-needs';
import { computedDerivation, type FigureContext, figure, statedDerivation } from './figure';

const titles = {
  needed: tr('Memory that is needed'),
  atLeast: tr('Memory that is needed, excluding parts that depend on the unknown memory size'),
  tenants: tr('Processes of other clusters'),
  limits: tr('Limits of the processes together'),
  total: tr('Memory of the machine'),
  use: tr('Processes against the machine’s memory'),
  caches: tr('Block caches of the machine'),
  cacheUse: tr('Block caches against memory'),
};

/**
 * Returns three kinds of figures for `month`: `memory.needed` once for each set of equal machines, `memory.process`
 * for each process with a limit, and `memory.machineUse` for each shared machine.
 */
export function memoryFigures(context: FigureContext, month: number): Figure[] {
  const budgets = memoryBudgetsOf(context.described, month);
  const neededFigures = equalBudgets(budgets).map(([budget]) =>
    figure(context, 'memory.needed', scopeOf(budget), neededDerivation(context, budget)),
  );

  const limitFigures = budgets.flatMap((budget) => {
    const processFigures = budget.processes.flatMap(({ instance, needs }) => {
      const limit = needs.sheet.derivation(needs.limitFormula ?? '', context.language);
      return limit === undefined ? [] : [figure(context, 'memory.process', instance.id, limit)];
    });
    return [...processFigures, ...machineUseFigures(context, budget, processFigures)];
  });
  return [...neededFigures, ...limitFigures];
}

/** Returns the scope of a budget's figures: `machine=NAME`, or only the name for a Pod, which has no host. */
function scopeOf({ scope, instances }: MemoryBudget): string {
  return instances[0]?.host === undefined ? scope : `machine=${scope}`;
}

/**
 * Derives the memory that a machine needs: the sum for this cluster's processes, other clusters' processes (`tenants`),
 * and the operating system.
 */
function neededDerivation(context: FigureContext, budget: MemoryBudget): Derivation {
  const { language } = context;
  const { processes, tenants, system, neededBytes, isComplete } = budget;
  const parts = processes.flatMap(({ instance, needs }) =>
    needs.parts.map(({ formula }) => {
      const part = needs.sheet.derivation(formula, language);
      return part && processes.length > 1 ? { ...part, title: `${part.title} · ${instance.id}` } : part;
    }),
  );
  const otherClusters =
    tenants &&
    statedDerivation(context, 'other_clusters', titles.tenants, tenants.memoryBytes, sources.topology);
  const measured = budget.parts.flatMap(({ name, bytes }) =>
    name === 'measured'
      ? statedDerivation(context, 'measured_use', partTitle(name), bytes.mid, sources.measured)
      : [],
  );
  const children = [...parts, ...measured, otherClusters, system.sheet.derivation('system_memory', language)];
  const title = isComplete ? titles.needed : titles.atLeast;
  return computedDerivation(
    context,
    'needed_memory',
    title,
    neededBytes,
    'B',
    'sum',
    derivedSource,
    children,
  );
}

/**
 * Returns the figure for the memory use of a shared machine. Empty if the machine is not shared or its memory is
 * unknown.
 */
function machineUseFigures(
  context: FigureContext,
  budget: MemoryBudget,
  limits: readonly Figure[],
): Figure[] {
  const { processes, tenants, totalBytes, limitBytes, neededBytes } = budget;
  if (totalBytes === null || (processes.length < 2 && tenants === undefined)) return [];
  const bytesDerivation = (
    name: string,
    title: Template,
    value: number,
    source: Template,
    parts: Derivation[] = [],
  ) =>
    computedDerivation(
      context,
      name,
      title,
      exactly(value),
      'B',
      parts.length > 0 ? 'sum' : '',
      source,
      parts,
    );
  const limitDerivations = limits.map(({ derivation }) => derivation);
  if (tenants)
    limitDerivations.push(
      bytesDerivation('other_clusters', titles.tenants, tenants.memoryLimitBytes, sources.topology),
    );
  const use = computedDerivation(
    context,
    'machine_memory_use',
    titles.use,
    exactly(Math.max(neededBytes.mid, limitBytes ?? 0) / totalBytes),
    'share',
    'max(needed_memory, memory_limits) / machine_memory',
    derivedSource,
    [
      bytesDerivation('needed_memory', titles.needed, neededBytes.mid, tr('memory.needed')),
      bytesDerivation('memory_limits', titles.limits, limitBytes ?? 0, derivedSource, limitDerivations),
      bytesDerivation('machine_memory', titles.total, totalBytes, sources.plan),
    ],
  );
  return [figure(context, 'memory.machineUse', scopeOf(budget), use)];
}

/**
 * Returns `memory.blockCache` for each TiKV. For a machine with several TiKV stores, also returns the total of their
 * caches and its share of the memory (`memory.blockCacheUse`).
 */
export function cacheFigures(context: FigureContext): Figure[] {
  const { cluster, plan } = context.subject;
  const needsByInstance = idleNeeds(cluster, plan);
  return [...groupBy(instancesOf(cluster, 'tikv'), machineOf)].flatMap(([machine, stores]) => {
    const storeFigures = stores.flatMap((store) => {
      const cache = needsByInstance.get(store)?.sheet.derivation('block_cache', context.language);
      return cache === undefined ? [] : figure(context, 'memory.blockCache', store.id, cache);
    });
    if (storeFigures.length < 2 || storeFigures.length < stores.length) return storeFigures;
    // Use a memory size only if it comes from the plan, because only the plan states the memory of the whole machine.
    const memory = stores
      .map(({ resources }) => resources.memoryBytes)
      .find((size) => size?.origin === 'plan');
    const caches = storeFigures.map(({ derivation }) => derivation);
    return [...storeFigures, ...machineCacheFigures(context, `machine=${machine}`, caches, memory?.value)];
  });
}

function machineCacheFigures(
  context: FigureContext,
  scope: string,
  caches: readonly Derivation[],
  memoryBytes: number | undefined,
): Figure[] {
  const bytes = exactly(sum(caches.map(({ mid }) => mid)));
  const sumDerivation = computedDerivation(
    context,
    'machine_block_cache',
    titles.caches,
    bytes,
    'B',
    'sum',
    sources.topology,
    caches,
  );
  const totalFigure = figure(context, 'memory.blockCache', scope, sumDerivation);
  if (memoryBytes === undefined) return [totalFigure];
  const use = computedDerivation(
    context,
    'block_cache_use',
    titles.cacheUse,
    exactly(bytes.mid / memoryBytes),
    'share',
    'machine_block_cache / machine_memory',
    sources.topology,
    [sumDerivation, statedDerivation(context, 'machine_memory', titles.total, memoryBytes, sources.plan)],
  );
  return [totalFigure, figure(context, 'memory.blockCacheUse', scope, use)];
}
