/** Sizes the nodes that the files list, for display in the editor's lenses. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import { usesOf } from '../../model/budgets/uses';
import type { Description } from '../../model/description/describe';
import { hasWorkload } from '../../model/sizing/subject';
import { needsSampleOf } from '../judge/losses';
import { countersOf } from './count-nodes';
import { proposedOrdersOf } from './needs';
import { outOfReach } from './out-of-reach';
import { plannedMonths } from './schedule/period';
import { guessesOf } from './verdict/order-trouble';

/**
 * Returns the proposed orders and the utilisation of each resource (`uses`). `guesses` has the utilisations that rest on an
 * assumption. If no number of nodes is enough, `problem` says why. Without a workload, all lists are empty.
 */
export const sizingForLenses = remembered((described: Description) => {
  const { demand } = described;
  if (!hasWorkload(demand.subject)) return { problem: undefined, orders: [], guesses: [], uses: [] };
  const counters = countersOf(described, demand);
  const problem = outOfReach(counters, demand, { month: plannedMonths(described), end: 'mid' });
  return {
    problem,
    orders: problem === undefined ? proposedOrdersOf(described) : [],
    guesses: guessesOf(described),
    uses: usesOf(described, plannedMonths(described), needsSampleOf(described)),
  };
});

/** Returns a sentence if every store has a copy of every Region, so that PD has nowhere to rebuild a copy. */
export function noSpareStore({ demand: { subject } }: Description): Message | undefined {
  const { stores: count, replicas } = subject;
  return count > 1 && count <= replicas
    ? message(tr('{count} TiKV cannot rebuild a lost store'), { count })
    : undefined;
}
