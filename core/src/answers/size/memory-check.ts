/** Turns the memory budgets into a condition of the verdict of `size`. */

import { fewest } from '../../base/collections/fewest';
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
import { type BudgetExcess, worstExcesses } from '../../model/sizing/memory/machines';

const tooLittle = tr('Too little memory on {scope}');
const overcommitted = tr('Memory is overcommitted on {scope}');

const messages = {
  because: tr('{scope} needs {needed} of memory and has {total}: {cause}'),
  failed: { ...tr('{scope} needs {needed} of memory and has {total}'), short: tooLittle },
  killed: { ...tr('{scope} needs {needed} of memory, and its limit is {total}'), short: tooLittle },
  above: tr('{name} uses more memory than expected'),
  later: tr('{scope} runs out of memory in month {month}'),
  overcommitted: tr('Memory is overcommitted: {scope} has {total}, and its limits allow {limit}'),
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
 * within `horizon` months, if the processes' limits exceed the memory, or if more was measured than expected. An
 * unknown memory size is listed, and changes no verdict. A failure outweighs an order for the headline, unless the
 * nodes are ordered for their memory (`isOrdered`).
 */
export function memoryCheck(cluster: Description, horizon: number, isOrdered: boolean): Check {
  const unknown = memoryBudgetsOf(cluster, horizon).filter(({ status }) => status === 'unknown');
  const roles = unknown.flatMap(({ components }) => components.map(roleOf));
  const sources = [...new Set(roles)].map((role) => `hardware.${role}.memory`);
  const found = troubleOf(cluster, horizon) ?? observedTrouble(cluster);
  const weight = found?.status === 'failed' && !isOrdered ? 1 : 0;
  return { what: 'memory', trouble: found && { ...found, weight }, rests: [{ sources }] };
}

function observedTrouble(cluster: Description, only?: Component): Trouble | undefined {
  const above = observedMemory(cluster).find(
    ({ isRisk, role }) => isRisk && (!only || roleOf(only) === role),
  );
  return above && trouble('warning', message(messages.above, { name: roleName(above.role) }));
}

/** Returns today's trouble of the machines or Pods on which each component runs. */
export function memoryTroubles(cluster: Description): [component: Component, trouble: Trouble][] {
  const components = new Set(memoryBudgetsOf(cluster, 0).flatMap((budget) => budget.components));
  return [...components].flatMap((component): [Component, Trouble][] => {
    const found = troubleOf(cluster, 0, component) ?? observedTrouble(cluster, component);
    return found === undefined ? [] : [[component, found]];
  });
}

function troubleOf(cluster: Description, horizon: number, only?: Component): Trouble | undefined {
  const worstIn = (month: number) =>
    worstExcesses(
      memoryBudgetsOf(cluster, month).filter(({ components }) => !only || components.includes(only)),
    )[0];
  const failsIn = (month: number) => worstIn(month)?.status === 'failed';
  const month = fewest(failsIn, horizon, horizon) ?? horizon;
  const worst = worstIn(month);
  if (worst === undefined) return undefined;
  const { subject } = cluster.demand;
  const print = (bytes: number) => printBytes(bytes, familiesOf(subject.cluster, subject.plan).memory);
  const scope = worst.capped?.instance.id ?? worst.budget.scope;
  const amount = worst.bytes / worst.ofBytes;
  if (worst.status === 'warning') {
    const args = { scope, total: print(worst.ofBytes), limit: print(worst.bytes) };
    return {
      ...trouble('warning', message(messages.overcommitted, args), message(overcommitted, args)),
      amount,
    };
  }
  return month === 0
    ? { ...trouble('failed', ...failedHeadlines(worst, scope, print)), amount }
    : trouble('warning', message(messages.later, { scope, month }));
}

/** Returns the headlines for a lack of memory. A part is named as the cause if it takes more than half of what is needed. */
function failedHeadlines(
  { bytes, ofBytes, capped, budget }: BudgetExcess,
  scope: string,
  print: (bytes: number) => string,
): Message[] {
  const { parts } = capped?.needs ?? budget;
  const args = { scope, needed: print(bytes), total: print(ofBytes) };
  const because = Object.entries(causes).flatMap(([name, cause]) => {
    const taken = sum(parts.map((part) => (part.name === name ? part.bytes.mid : 0)));
    return taken > bytes / 2
      ? [message(messages.because, { ...args, cause: message(cause, { bytes: print(taken) }) })]
      : [];
  });
  return [...because, message(capped ? messages.killed : messages.failed, args)];
}
