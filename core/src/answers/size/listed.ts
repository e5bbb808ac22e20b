/** The nodes that the files list: their counts and their cost today. `size` prices those that are needed at its horizon instead. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { exactly } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { usesOf } from '../../model/budgets/uses';
import type { Description } from '../../model/description/describe';
import { billedMonthInputs } from '../../model/sizing/billed-month';
import { hasWorkload } from '../../model/sizing/subject';
import { countersOf, usualHorizon } from './count-nodes';
import { machineInputs } from './machines';
import { ordersOf } from './needs';
import { outOfReach } from './out-of-reach';
import { guessesOf } from './outcome';

/** What `size` finds of the counts. Without a workload nothing is counted. */
export const countsOf = remembered((described: Description) => {
  const { demand } = described;
  if (!hasWorkload(demand.subject)) return { problem: undefined, orders: [], guesses: [], uses: [] };
  const counters = countersOf(described, demand);
  const problem = outOfReach(counters, demand, { month: usualHorizon, end: 'mid' });
  return {
    problem,
    orders: problem === undefined ? ordersOf(described, usualHorizon, demand, counters) : [],
    guesses: guessesOf(described),
    uses: usesOf(described, usualHorizon),
  };
});

/** Returns a sentence where every store has a copy of every Region, so that PD has nowhere to rebuild one. */
export function noSpareStore({ demand: { subject } }: Description): Message | undefined {
  const { stores: count, replicas } = subject;
  return count > 1 && count <= replicas
    ? message(tr('{count} TiKV cannot rebuild a lost store'), { count })
    : undefined;
}

/** USD a month for machines, S3 and traffic. Undefined where a machine has no price. */
export function listedCost(described: Description): number | undefined {
  if (!described.demand.subject.plan?.prices.nodes.size || countsOf(described).problem !== undefined)
    return undefined;
  return pricedSheet(described).value('total_cost')?.mid;
}

/** The formulas with the machines that the files list, and with today's traffic and data in S3. */
export function pricedSheet(described: Description): Sheet {
  const { subject, sheet } = described.demand;
  const listed = countsOf(described).orders.map((order) => ({
    ...order,
    count: exactly(order.present),
    add: [],
  }));
  return sheet.with([...machineInputs(subject, listed), ...billedMonthInputs(described.demand, 0)]);
}
