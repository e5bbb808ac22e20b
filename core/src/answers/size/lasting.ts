/** Uses the sampled futures to say how likely the nodes are to last, and how many nodes are safe. */

import { cached } from '../../base/collections/maps';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { nodeCount } from '../../model/capacity/fleet';
import { fillsUnknownDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import { printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { Component } from '../../model/results/resource';
import { trouble, withCheck } from '../../model/results/verdict';
import { knowsLoad } from '../../model/sizing/demand';
import { hasWorkload } from '../../model/sizing/subject';
import { countersOf } from './count-nodes';
import { allowedMisses, futuresFor, holdingShareOf, holdsAtLeast } from './futures';
import { isEnough, type Order } from './order';
import type { Search, SmallestFleet } from './search';

const unlikely = {
  ...tr('The nodes are only {share} likely to last {months} months'),
  short: tr('Only {share} likely to last'),
};

const unlikelyToday = tr('The nodes are only {share} likely to be enough today');

/** If the nodes hold in less than this fraction of the futures, they get a warning even if the middle estimates pass. */
const doubtfulShare = 0.5;

/** Returns the fraction of the futures in which the nodes are enough. Null if the load or the stores' disks are unknown. */
export function lastingShareOf(
  cluster: Description,
  orders: readonly Order[],
  horizon: number,
): number | null {
  // If an order is short of nodes because a failure must be survived, it is short in every future.
  if (orders.some(({ short, because }) => short !== null && because === 'failures')) return 0;
  return lacksInputs(cluster, orders) ? null : holdingShareOf(cluster, horizon);
}

/** Returns true if the load or the size of a store's disk is unknown. */
function lacksInputs({ demand }: Description, orders: readonly Order[]): boolean {
  const knowsAnyLoad = orders.some(({ component }) => knowsLoad(demand, component));
  return (
    !knowsAnyLoad ||
    !hasWorkload(demand.subject) ||
    orders.some(({ component }) => fillsUnknownDisks(demand, component))
  );
}

/** Returns true if nodes that are enough by the middle estimates fall short in most futures. */
export function isDoubtful(cluster: Description, orders: readonly Order[], horizon: number): boolean {
  return (
    !lacksInputs(cluster, orders) &&
    isEnough(orders) === true &&
    !holdsAtLeast(cluster, horizon, doubtfulShare)
  );
}

/**
 * Adds the condition `lasts` to a verdict. It is a warning if the nodes fall short in most futures. If nodes must be
 * ordered anyway, the verdict already says so, and this condition passes.
 */
export function withLasting(
  outcome: Unrendered<AnswerOutcome>,
  cluster: Description,
  orders: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  if (lacksInputs(cluster, orders)) return outcome;
  if (!isDoubtful(cluster, orders, horizon)) return withCheck(outcome, { what: 'lasts' });
  const args = { share: printLikelihood(holdingShareOf(cluster, horizon)), months: horizon };
  const why = message(horizon === 0 ? unlikelyToday : unlikely, args);
  return withCheck(outcome, { what: 'lasts', trouble: trouble('warning', why) });
}

/** A component's count by the middle estimates (`mid`), and the count that is enough in most futures (`safe`). */
export interface SafeCount {
  readonly component: Component;
  readonly mid: number;
  readonly safe: number;
}

/** Returns for each order the count that is enough in 80 % of the futures. It is never below the middle count. */
export function safeCountsOf(cluster: Description, orders: readonly Order[], horizon: number): SafeCount[] {
  const { demand } = cluster;
  const counters = countersOf(cluster, demand);
  const safestCache = new Map<Search, SmallestFleet>();
  const searchSafest = (search: Search) =>
    search.safest(
      demand,
      { month: horizon, end: 'mid' },
      futuresFor(demand),
      allowedMisses(recommendedShare),
    );
  return orders.map(({ component, count: { mid }, because }) => {
    // `because` is null if the load is unknown, and then there is no count to search for.
    const counter =
      because === null ? undefined : counters.find((candidate) => candidate.component === component);
    const safe =
      counter && nodeCount(cached(safestCache, counter.search, searchSafest).fleet.groups, component);
    return { component, mid, safe: Math.max(mid, safe ?? 0) };
  });
}
