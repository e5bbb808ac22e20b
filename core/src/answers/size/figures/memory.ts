/** The memory budgets as figures, so that `--explain` derives them. */

import { cached } from '../../../base/collections/maps';
import { type Template, tr } from '../../../base/messages/message';
import { exactly } from '../../../base/units/quantity';
import type { Derivation } from '../../../engines/formula/derivation';
import { derived } from '../../../engines/formula/formula';
import { equalBudgets } from '../../../model/budgets/budgets';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import type { MemoryBudget } from '../../../model/sizing/memory/machines';
import type { ProcessNeeds } from '../../../model/sizing/memory/process-needs';
import { computed, type FigureContext, figure } from './figure';

const titles = {
  needed: tr('Memory that is needed'),
  atLeast: tr('Memory that is needed, without the shares of the unknown memory'),
  tenants: tr('Processes of other clusters'),
  limits: tr('Limits of the processes together'),
  total: tr('Memory of the machine'),
  use: tr('Processes against the machine’s memory'),
};

/**
 * `memory.needed` for the first of each set of equal machines in that month, `memory.process` for each process with a
 * limit, and `memory.machineUse` for each shared machine.
 */
export function memoryFigures(context: FigureContext, month: number): Figure[] {
  const budgets = memoryBudgetsOf(context.cluster, month);
  const needed = equalBudgets(budgets).map(([budget]) =>
    figure(context, 'memory.needed', scopeOf(budget), neededDerivation(context, budget)),
  );
  const known = new Map<ProcessNeeds, Derivation | undefined>();
  const limitOf = (needs: ProcessNeeds) =>
    cached(known, needs, () => needs.sheet.derivation(needs.limitFormula ?? '', context.language));
  const limits = budgets.flatMap((budget) => {
    const each = budget.processes.flatMap(({ instance, needs }) => {
      const limit = limitOf(needs);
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
    tenants &&
    computed(
      context,
      'other_clusters',
      titles.tenants,
      exactly(tenants.memoryBytes),
      'B',
      '',
      sources.topology,
    );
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
