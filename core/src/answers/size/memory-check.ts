/**
 * Turns the memory budgets into a condition of the `size` command's verdict. A `Check` is a condition, and its
 * `Trouble` says why it does not hold.
 */

import { sum } from '../../base/collections/sum';
import { roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { memoryBudgetsOf } from '../../model/budgets/memory/loaded';
import { observedMemory } from '../../model/budgets/memory/observed';
import type { Description } from '../../model/description/describe';
import type { Component } from '../../model/results/resource';
import { type Check, type Trouble, trouble } from '../../model/results/verdict';
import { roleOf } from '../../model/sizing/components';
import { familiesOf } from '../../model/sizing/families';
import { deadlineText, firstTimeOf } from '../../model/sizing/forecast/deadline';
import { type BudgetExcess, worstExcesses } from '../../model/sizing/memory/machines';
import { memoryTitleOf } from './memory/by-process';
import { poolTrouble } from './memory/pools';

const tooLittle = tr('Too little memory on {scope}');
const overcommitted = tr('Memory is overcommitted on {scope}');

const messages = {
  withCause: tr('{scope} needs {needed} of memory and has {total}: {cause}'),
  tooLittle: { ...tr('{scope} needs {needed} of memory and has {total}'), short: tooLittle },
  overLimit: { ...tr('{scope} needs {needed} of memory, and its limit is {total}'), short: tooLittle },
  processOn: tr('{name} on {scope}'),
  machine: tr('Machine {scope}'),
  pod: tr('Pod {scope}'),
  aboveExpected: tr('{name} uses more memory than expected'),
  aboveLimit: tr('{name} uses more memory than its own limit'),
  later: tr('{scope} lacks memory from {when}'),
};

/** The messages for the parts of a budget that a setting or the workload can make large. */
const causes: Readonly<Record<string, Template>> = {
  'block-cache': tr('block caches take {bytes}'),
  connections: tr('connections take {bytes}'),
  memtables: tr('memtables take {bytes}'),
  raft: tr('Raft peers take {bytes}'),
  regions: tr('Regions take {bytes}'),
};

/**
 * Returns the condition `memory`. It fails if a machine or Pod has too little memory today. It warns if that happens
 * within `horizon` months, if the processes' limits exceed the memory, if more was measured than expected, or if
 * TiDB's connections may not fit. An unknown memory size is only listed as an assumption.
 */
export function memoryCheck(
  described: Description,
  horizon: number,
  ordersForMemory: boolean,
  today?: string,
): Check {
  const unknownBudgets = memoryBudgetsOf(described, horizon).filter(({ status }) => status === 'unknown');
  const roles = unknownBudgets.flatMap(({ components }) => components.map(roleOf));
  const missingKeys = [...new Set(roles)].map((role) => `hardware.${role}.memory`);
  const memoryTrouble =
    budgetTrouble(described, horizon, undefined, today) ??
    observedTrouble(described) ??
    poolTrouble(described, horizon);
  // The higher weight gives this failure the headline, unless the order already adds nodes for memory.
  const weight = memoryTrouble?.status === 'failed' && !ordersForMemory ? 1 : 0;
  return {
    what: 'memory',
    trouble: memoryTrouble && { ...memoryTrouble, weight },
    rests: [{ sources: missingKeys }],
  };
}

/** Returns a warning if a role uses more memory than expected, according to the plan's measurements. */
export function observedTrouble(described: Description, onlyComponent?: Component): Trouble | undefined {
  const excessiveUse = observedMemory(described).find(
    ({ isRisk, role }) => isRisk && (!onlyComponent || roleOf(onlyComponent) === role),
  );
  if (excessiveUse === undefined) return undefined;
  const { role, observedBytes, limitBytes } = excessiveUse;
  const isAboveLimit = role === 'tidb' && observedBytes > (limitBytes ?? observedBytes);
  return trouble(
    'warning',
    message(isAboveLimit ? messages.aboveLimit : messages.aboveExpected, { name: roleName(role) }),
  );
}

/** Returns today's trouble of the machines or Pods on which each component runs. */
export function memoryTroubles(described: Description): [component: Component, trouble: Trouble][] {
  const components = new Set(memoryBudgetsOf(described, 0).flatMap((budget) => budget.components));
  return [...components].flatMap((component): [Component, Trouble][] => {
    const memoryTrouble =
      budgetTrouble(described, 0, component) ??
      observedTrouble(described, component) ??
      (component === 'tidb' ? poolTrouble(described, 0) : undefined);
    return memoryTrouble === undefined ? [] : [[component, memoryTrouble]];
  });
}

/**
 * Returns the trouble for the worst excess: an amount that does not fit into the available memory or limit. Looks at
 * the first month with too little memory, or at the horizon if there is no such month.
 */
function budgetTrouble(
  described: Description,
  horizon: number,
  onlyComponent?: Component,
  today?: string,
): Trouble | undefined {
  const worstIn = (month: number) =>
    worstExcesses(
      memoryBudgetsOf(described, month).filter(
        ({ components }) => !onlyComponent || components.includes(onlyComponent),
      ),
    )[0];
  const failsIn = (month: number) => worstIn(month)?.status === 'failed';
  const first = firstTimeOf(failsIn, described.demand.forecast, horizon);
  const month = first?.month ?? horizon;
  const worst = worstIn(month);
  if (worst === undefined) return undefined;
  const { subject } = described.demand;
  const print = (bytes: number) => printBytes(bytes, familiesOf(subject.cluster, subject.plan).memory);
  // `capped` is the process that exceeds its own limit, if any.
  const scope = worst.capped?.instance.id ?? worst.budget.scope;
  const amount = comparableBytes(worst) / worst.availableBytes;
  if (worst.status === 'warning') {
    // The limits do not grow, so the headline has the sum of today's rows.
    const today = memoryBudgetsOf(described, 0).find((budget) => budget.scope === worst.budget.scope);
    const title = memoryTitleOf(described, today ?? worst.budget)?.title;
    return {
      ...trouble('warning', ...(typeof title === 'object' ? [title] : []), message(overcommitted, { scope })),
      amount,
    };
  }
  return !first?.month
    ? { ...failedTrouble(worst, scope, print), amount }
    : trouble(
        'warning',
        message(messages.later, {
          scope,
          when: deadlineText(first, described.demand.forecast, today),
        }),
      );
}

/**
 * Returns the bytes by which two excesses are compared. A process that exceeds its cap is judged with the page cache if
 * it is alone on its machine, and otherwise without. That must not make the same settings look worse on a new machine.
 */
function comparableBytes({ status, bytes, budget }: BudgetExcess): number {
  const [first, second] = budget.processes;
  return status === 'failed' && !second && first?.capBytes === budget.totalBytes ? first.needs.bytes : bytes;
}

/** Says what lacks the memory: a Pod, a shared machine, or one process with its address. */
function subjectOf({ capped, budget }: BudgetExcess, scope: string): Message {
  const [first, second] = capped ? [capped] : budget.processes;
  if (first && !first.instance.host) return message(messages.pod, { scope });
  return first && !second
    ? message(messages.processOn, { name: roleName(first.instance.role), scope })
    : message(messages.machine, { scope });
}

/** Returns the trouble for a lack of memory. Its reason names a part as the cause if that takes more than half of what is needed. */
function failedTrouble(excess: BudgetExcess, scope: string, print: (bytes: number) => string): Trouble {
  const { bytes, availableBytes: totalBytes, capped, budget } = excess;
  const { parts } = capped?.needs ?? budget;
  const args = { scope, needed: print(bytes), total: print(totalBytes) };
  const [reason] = Object.entries(causes).flatMap(([name, cause]) => {
    const partBytes = sum(parts.map((part) => (part.name === name ? part.bytes.mid : 0)));
    return partBytes > bytes / 2
      ? [message(messages.withCause, { ...args, cause: message(cause, { bytes: print(partBytes) }) })]
      : [];
  });
  const template = capped ? messages.overLimit : messages.tooLittle;
  const plain = message(template, args);
  const named = message(template, { ...args, scope: subjectOf(excess, scope) });
  // The address alone is for a name that makes the headline too long.
  return { ...trouble('failed', named, plain), reason: reason ?? plain };
}
