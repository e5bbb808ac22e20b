/** Works out how a remedy makes a machine's memory fit, or a disk that holds no tables. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { localized, message, render, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { naturalByteFamily, printBytes } from '../../../base/units/print';
import { spaceBudgetsOf } from '../../../model/budgets/disk/space';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import { partNames } from '../../../model/budgets/part-names';
import { hasGrowth } from '../../../model/capacity/limit/deciding';
import type { Description } from '../../../model/description/describe';
import type { Budget } from '../../../model/results/budget';
import type { Reason } from '../../../model/results/remedy';
import { resourceNames } from '../../../model/results/resource';
import { type MemoryBudget, worstExcesses } from '../../../model/sizing/memory/machines';
import { isShortage } from '../../conditions/shortage';
import { inMonth } from './table';

const messages = {
  title: tr('What this changes for {name}: {resource}'),
  part: tr('{bytes} ({name})'),
  sum: tr('With this change: {parts} = {total}'),
  need: tr('Estimated need'),
  limits: tr('The limits allow'),
  size: tr('Available'),
  before: tr('As it is'),
  after: tr('With this change'),
};

type Figures = Pick<Budget, 'resource' | 'scope' | 'parts' | 'limitBytes' | 'totalBytes' | 'status'>;

/** Returns a reason for each kind of machine or disk that is short in `from`, and that the remedy relieves in `to`. */
export function budgetReasons(
  from: Description,
  to: Description,
  month: number,
  today: string | undefined,
): Unrendered<Reason>[] {
  const excesses = groupBy(worstExcesses(memoryBudgetsOf(from, month)), ({ budget }) =>
    budget.components.join(),
  );
  const memories = [...excesses.values()].map(([{ budget, capped }]) =>
    [budget, memoryBudgetsOf(to, month).find(({ scope }) => scope === budget.scope)].map(
      (one) => one && (processFigures(one, capped?.instance.id) ?? one),
    ),
  );
  // The disks of stores are among the reasons of the load.
  const shortDisks = spaceBudgetsOf(from, month).filter(
    ({ status, components }) =>
      isShortage(status) && !components.includes('tikv') && !components.includes('tiflash'),
  );
  const disks = [...groupBy(shortDisks, ({ components }) => components.join()).values()].map(([disk]) => [
    disk,
    spaceBudgetsOf(to, month).find(({ scope }) => scope === disk.scope),
  ]);
  return [...memories, ...disks].flatMap(([before, after]) => {
    if (!before || !after || after.status === before.status) return [];
    const topic = message(resourceNames[after.resource === 'memory' ? 'memory' : 'disk-space']);
    const resource = hasGrowth(to.demand) ? inMonth(topic, to.demand.forecast.data, month, today) : topic;
    return { title: message(messages.title, { name: after.scope, resource }), ...tableOf(before, after) };
  });
}

/** Returns the figures of one process against its own cap. Undefined if the budget has no such process. */
function processFigures(budget: MemoryBudget, id: string | undefined): Figures | undefined {
  const budgeted = budget.processes.find(({ instance }) => instance.id === id);
  return (
    budgeted && {
      resource: 'memory',
      scope: budgeted.instance.id,
      parts: budgeted.needs.parts,
      limitBytes: budgeted.needs.limitBytes ?? null,
      totalBytes: budgeted.capBytes ?? budget.totalBytes,
      status: budget.status,
    }
  );
}

function tableOf(before: Figures, after: Figures): Omit<Unrendered<Reason>, 'title'> {
  const family = after.resource === 'memory' ? 'binary' : naturalByteFamily(after.totalBytes ?? 0);
  const print = (bytes: number | null) => (bytes === null ? '–' : printBytes(bytes, family));
  const printSum = (parts: Figures['parts']) => print(sum(parts.map(({ bytes }) => bytes.mid)));
  const filled = after.parts.filter(({ bytes }) => bytes.mid > 0);
  const terms = [...groupBy(filled, ({ name }) => name)].map(([name, parts]) =>
    message(messages.part, { bytes: printSum(parts), name: message(partNames[name]) }),
  );
  const hasLimits = before.limitBytes !== null;
  return {
    sum: message(messages.sum, {
      parts: localized((language) => terms.map((term) => render(term, language)).join(' + ')),
      total: printSum(filled),
    }),
    headings: [
      '',
      message(messages.need),
      ...(hasLimits ? [message(messages.limits)] : []),
      message(messages.size),
    ],
    rows: [before, after].map((figures) => ({
      cells: [
        message(figures === before ? messages.before : messages.after),
        printSum(figures.parts),
        ...(hasLimits ? [print(figures.limitBytes)] : []),
        print(figures.totalBytes),
      ],
      isEnough: !isShortage(figures.status),
    })),
    notes: [],
  };
}
