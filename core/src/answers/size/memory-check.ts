/** The memory budgets as a condition of `size`'s verdict. */

import { fewest } from '../../base/collections/fewest';
import { sum } from '../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import type { Description } from '../../model/description/describe';
import type { OutcomeStatus } from '../../model/results/outcome';
import { type Check, type Trouble, trouble } from '../../model/results/verdict';
import { roleOf } from '../../model/sizing/components';
import { familiesOf } from '../../model/sizing/families';
import type { MemoryBudget } from '../../model/sizing/memory/machines';

const tooLittle = tr('Too little memory on {scope}');
const overcommitted = tr('Memory is overcommitted on {scope}');

const messages = {
  because: tr('{scope} needs {needed} of memory and has {total}: {cause}'),
  failed: { ...tr('{scope} needs {needed} of memory and has {total}'), short: tooLittle },
  killed: { ...tr('{scope} needs {needed} of memory, and its limit is {total}'), short: tooLittle },
  later: tr('{scope} runs out of memory in month {month}'),
  overcommitted: tr('Memory is overcommitted: {scope} has {total}, and its limits allow {limit}'),
};

/** The parts that a setting or the workload makes large. */
const causes: Readonly<Record<string, Template>> = {
  'block-cache': tr('block caches take {bytes}'),
  connections: tr('connections take {bytes}'),
  memtables: tr('memtables take {bytes}'),
  raft: tr('Raft peers take {bytes}'),
  regions: tr('Regions take {bytes}'),
};

/**
 * Fails where a machine or Pod has too little memory today. It warns where that comes within `horizon` months, or where
 * the processes allow themselves more than there is. A memory that no file gives is listed, and changes no verdict.
 * A process that is killed today comes before an order, unless nodes are ordered for their memory (`isOrdered`).
 */
export function memoryCheck(cluster: Description, horizon: number, isOrdered: boolean): Check {
  const unknown = memoryBudgetsOf(cluster, horizon).filter(({ status }) => status === 'unknown');
  const roles = unknown.flatMap(({ components }) => components.map(roleOf));
  const sources = [...new Set(roles)].map((role) => `hardware.${role}.memory`);
  const found = troubleOf(cluster, horizon);
  const weight = found?.status === 'failed' && !isOrdered ? 1 : 0;
  return { what: 'memory', trouble: found && { ...found, weight }, rests: [{ sources }] };
}

function troubleOf(cluster: Description, horizon: number): Trouble | undefined {
  const worst = (status: OutcomeStatus, month: number) =>
    memoryBudgetsOf(cluster, month)
      .filter((budget) => budget.status === status)
      .map(excessOf)
      .sort((a, b) => b.bytes / b.total - a.bytes / a.total)[0];
  const { subject } = cluster.demand;
  const print = (bytes: number) => printBytes(bytes, familiesOf(subject.cluster, subject.plan).memory);
  if (worst('failed', horizon) !== undefined) {
    const month = fewest((tried) => worst('failed', tried) !== undefined, 0, horizon) ?? horizon;
    const first = worst('failed', month);
    if (first !== undefined && month === 0) return trouble('failed', ...failedHeadlines(first, print));
    if (first !== undefined)
      return trouble('warning', message(messages.later, { scope: first.scope, month }));
  }
  const over = worst('warning', horizon);
  if (over === undefined) return undefined;
  const args = { scope: over.scope, total: print(over.total), limit: print(over.bytes) };
  return trouble('warning', message(messages.overcommitted, args), message(overcommitted, args));
}

/** What makes the status of a budget: its need or its limits, against the machine or against the cap of one process. */
function excessOf(budget: MemoryBudget) {
  const { status, capped } = budget;
  const [needed, limit] = capped
    ? [capped.needs.bytes, capped.needs.limitBytes]
    : [budget.neededBytes.mid, budget.limitBytes];
  return {
    scope: capped?.instance.id ?? budget.scope,
    bytes: status === 'failed' ? needed : (limit ?? 0),
    total: capped?.capBytes ?? budget.totalBytes ?? 0,
    parts: capped?.needs.parts ?? budget.parts,
    isCapped: capped !== undefined,
  };
}

/** A part is the cause if it takes more than half of what is needed. */
function failedHeadlines(
  { scope, bytes, total, parts, isCapped }: ReturnType<typeof excessOf>,
  print: (bytes: number) => string,
): Message[] {
  const args = { scope, needed: print(bytes), total: print(total) };
  const because = Object.entries(causes).flatMap(([name, cause]) => {
    const taken = sum(parts.map((part) => (part.name === name ? part.bytes.mid : 0)));
    return taken > bytes / 2
      ? [message(messages.because, { ...args, cause: message(cause, { bytes: print(taken) }) })]
      : [];
  });
  return [...because, message(isCapped ? messages.killed : messages.failed, args)];
}
