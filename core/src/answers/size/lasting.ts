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
import { futuresFor, holdsAtLeast, holdsOf, missesFor } from './futures';
import { isEnough, type Order } from './order';
import type { Search, Smallest } from './search';

const unlikely = {
  ...tr('The nodes are only {share} likely to last {months} months'),
  short: tr('Only {share} likely to last'),
};

const unlikelyToday = tr('The nodes are only {share} likely to be enough today');

/** If the nodes hold in less than this fraction of the futures, they get a warning even if the middle estimates pass. */
const doubtfulShare = 0.5;

/** Returns the fraction of the futures in which the nodes are enough. Null if the load or the stores' disks are unknown. */
export function lastsOf(cluster: Description, orders: readonly Order[], horizon: number): number | null {
  // Nodes that are too few to survive a failure are too few in every future.
  if (orders.some(({ short, because }) => short !== null && because === 'failures')) return 0;
  return isUnknown(cluster, orders) ? null : holdsOf(cluster, horizon);
}

function isUnknown({ demand }: Description, orders: readonly Order[]): boolean {
  const isLoaded = orders.some(({ component }) => knowsLoad(demand, component));
  return (
    !isLoaded ||
    !hasWorkload(demand.subject) ||
    orders.some(({ component }) => fillsUnknownDisks(demand, component))
  );
}

/** Returns true if nodes that are enough by the middle estimates fall short in most futures. */
export function isDoubtful(cluster: Description, orders: readonly Order[], horizon: number): boolean {
  return (
    !isUnknown(cluster, orders) && isEnough(orders) === true && !holdsAtLeast(cluster, horizon, doubtfulShare)
  );
}

/** Adds the condition `lasts` to a verdict. If nodes must be ordered anyway, the condition holds and no future is judged. */
export function withLasting(
  outcome: Unrendered<AnswerOutcome>,
  cluster: Description,
  orders: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  if (isUnknown(cluster, orders)) return outcome;
  if (!isDoubtful(cluster, orders, horizon)) return withCheck(outcome, { what: 'lasts' });
  const args = { share: printLikelihood(holdsOf(cluster, horizon)), months: horizon };
  const why = message(horizon === 0 ? unlikelyToday : unlikely, args);
  return withCheck(outcome, { what: 'lasts', trouble: trouble('warning', why) });
}

export interface SafeCount {
  readonly component: Component;
  readonly mid: number;
  readonly safe: number;
}

/** Returns for each order the count that is enough in 80 % of the futures. It is never below the middle count. */
export function safeCountsOf(cluster: Description, orders: readonly Order[], horizon: number): SafeCount[] {
  const { demand } = cluster;
  const counters = countersOf(cluster, demand);
  const found = new Map<Search, Smallest>();
  const safest = (search: Search) =>
    search.safest(demand, { month: horizon, end: 'mid' }, futuresFor(demand), missesFor(recommendedShare));
  return orders.map(({ component, count: { mid }, because }) => {
    const counter = because === null ? undefined : counters.find((one) => one.component === component);
    const safe = counter && nodeCount(cached(found, counter.search, safest).fleet.groups, component);
    return { component, mid, safe: Math.max(mid, safe ?? 0) };
  });
}
