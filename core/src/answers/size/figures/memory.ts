/** Turns the memory budgets and the block caches into figures, so that `--explain` can derive them. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { type Template, tr } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import type { Derivation } from '../../../engines/formula/derivation';
import { derived } from '../../../engines/formula/formula';
import { equalBudgets } from '../../../model/budgets/budgets';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { instancesOf, machineOf } from '../../../model/sizing/components';
import type { MemoryBudget } from '../../../model/sizing/memory/machines';
import { idleNeeds } from '../../../model/sizing/memory/process-needs';
import { computed, type FigureContext, figure, stated } from './figure';

const titles = {
  needed: tr('Memory that is needed'),
  atLeast: tr('Memory that is needed, without the shares of the unknown memory'),
  tenants: tr('Processes of other clusters'),
  limits: tr('Limits of the processes together'),
  total: tr('Memory of the machine'),
  use: tr('Processes against the machine’s memory'),
  caches: tr('Block caches of the machine'),
  cacheUse: tr('Block caches against memory'),
};

/**
 * Returns `memory.needed` for the first of each set of equal machines in `month`, `memory.process` for each process
 * with a limit, and `memory.machineUse` for each shared machine.
 */
export function memoryFigures(context: FigureContext, month: number): Figure[] {
  const budgets = memoryBudgetsOf(context.cluster, month);
  const needed = equalBudgets(budgets).map(([budget]) =>
    figure(context, 'memory.needed', scopeOf(budget), neededDerivation(context, budget)),
  );

  const limits = budgets.flatMap((budget) => {
    const each = budget.processes.flatMap(({ instance, needs }) => {
      const limit = needs.sheet.derivation(needs.limitFormula ?? '', context.language);
      return limit === undefined ? [] : [figure(context, 'memory.process', instance.id, limit)];
    });
    return [...each, ...machineUse(context, budget, each)];
  });
  return [...needed, ...limits];
}

function scopeOf({ scope, instances }: MemoryBudget): string {
  return instances[0]?.host === undefined ? scope : `machine=${scope}`;
}

function neededDerivation(context: FigureContext, budget: MemoryBudget): Derivation {
  const { language } = context;
  const { processes, tenants, system, neededBytes, isComplete } = budget;
  const parts = processes.flatMap(({ instance, needs }) =>
    needs.parts.map(({ formula }) => {
      const part = needs.sheet.derivation(formula, language);
      return part && processes.length > 1 ? { ...part, title: `${part.title} · ${instance.id}` } : part;
    }),
  );
  const others =
    tenants && stated(context, 'other_clusters', titles.tenants, tenants.memoryBytes, sources.topology);
  const children = [...parts, others, system.sheet.derivation('system_memory', language)];
  const title = isComplete ? titles.needed : titles.atLeast;
  return computed(context, 'needed_memory', title, neededBytes, 'B', 'sum', derived, children);
}

function machineUse(context: FigureContext, budget: MemoryBudget, limits: readonly Figure[]): Figure[] {
  const { processes, tenants, totalBytes, limitBytes, neededBytes } = budget;
  if (totalBytes === null || (processes.length < 2 && tenants === undefined)) return [];
  const bytes = (name: string, title: Template, value: number, source: Template, parts: Derivation[] = []) =>
    computed(context, name, title, exactly(value), 'B', parts.length > 0 ? 'sum' : '', source, parts);
  const own = limits.map(({ derivation }) => derivation);
  if (tenants) own.push(bytes('other_clusters', titles.tenants, tenants.memoryLimitBytes, sources.topology));
  const use = computed(
    context,
    'machine_memory_use',
    titles.use,
    exactly(Math.max(neededBytes.mid, limitBytes ?? 0) / totalBytes),
    'share',
    'max(needed_memory, memory_limits) / machine_memory',
    derived,
    [
      bytes('needed_memory', titles.needed, neededBytes.mid, tr('memory.needed')),
      bytes('memory_limits', titles.limits, limitBytes ?? 0, derived, own),
      bytes('machine_memory', titles.total, totalBytes, sources.plan),
    ],
  );
  return [figure(context, 'memory.machineUse', scopeOf(budget), use)];
}

/** Returns `memory.blockCache` for each TiKV, and for each machine with several of them. Such a machine also has `memory.blockCacheUse`. */
export function cacheFigures(context: FigureContext): Figure[] {
  const { cluster, plan } = context.subject;
  const needs = idleNeeds(cluster, plan);
  return [...groupBy(instancesOf(cluster, 'tikv'), machineOf)].flatMap(([machine, stores]) => {
    const each = stores.flatMap((store) => {
      const cache = needs.get(store)?.sheet.derivation('block_cache', context.language);
      return cache === undefined ? [] : figure(context, 'memory.blockCache', store.id, cache);
    });
    if (each.length < 2 || each.length < stores.length) return each;
    const memory = stores.map(({ resources }) => resources.memoryBytes).find((one) => one?.origin === 'plan');
    const caches = each.map(({ derivation }) => derivation);
    return [...each, ...machineCaches(context, `machine=${machine}`, caches, memory?.value)];
  });
}

function machineCaches(
  context: FigureContext,
  scope: string,
  caches: readonly Derivation[],
  memoryBytes: number | undefined,
): Figure[] {
  const bytes = exactly(sum(caches.map(({ mid }) => mid)));
  const all = computed(
    context,
    'machine_block_cache',
    titles.caches,
    bytes,
    'B',
    'sum',
    sources.topology,
    caches,
  );
  const total = figure(context, 'memory.blockCache', scope, all);
  if (memoryBytes === undefined) return [total];
  const use = computed(
    context,
    'block_cache_use',
    titles.cacheUse,
    exactly(bytes.mid / memoryBytes),
    'share',
    'machine_block_cache / machine_memory',
    sources.topology,
    [all, stated(context, 'machine_memory', titles.total, memoryBytes, sources.plan)],
  );
  return [total, figure(context, 'memory.blockCacheUse', scope, use)];
}
