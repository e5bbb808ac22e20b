/** Uses the sampled futures to say how likely the nodes are to last, and how many nodes to order so that they do. */

import { fewest } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import { fillsUnknownDisks } from '../../model/capacity/stated-disks';
import type { Description } from '../../model/description/describe';
import { printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import type { Resource } from '../../model/results/resource';
import { trouble, withCheck } from '../../model/results/verdict';
import { knowsLoad } from '../../model/sizing/demand';
import { lazyInterval } from '../../model/sizing/intervals';
import { hasWorkload } from '../../model/sizing/subject';
import { type Counter, countersOf, defaultHorizon } from './count-nodes';
import { allowedMisses, holdingShareOf } from './futures';
import { countIn, countsOf, LikelyCounts, withPresentMachines } from './likely-counts';
import { ordersOf } from './needs';
import { newNodesOf } from './new-nodes';
import { isEnough, type Order } from './order';
import type { Counts } from './sites';

const unlikely = {
  ...tr('The nodes are only {share} likely to last {months} months'),
  short: tr('Only {share} likely to last'),
};

const unlikelyToday = tr('The nodes are only {share} likely to be enough today');

/** If the nodes hold in less than this fraction of the futures, they get a warning even if the middle estimates pass. */
const doubtfulShare = 0.5;

/** The futures are in no particular order, so this many are enough to name the usual shortage. */
const futuresForReason = 15;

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
function isDoubtful(cluster: Description, horizon: number): boolean {
  if (isEnough(ordersOf(cluster, horizon)) !== true) return false;
  const { likely } = searchOf(cluster, `${horizon}`);
  return likely.beyondPd().size > allowedMisses(doubtfulShare) || !likely.holds(new Map(), doubtfulShare);
}

/**
 * Adds the condition `lasts` to a verdict. It is a warning if the nodes fall short in most futures. If nodes must be
 * ordered even by the middle estimates, the verdict already says so, and this condition passes.
 */
export function withLasting(
  outcome: Unrendered<AnswerOutcome>,
  cluster: Description,
  orders: readonly Order[],
  horizon: number,
): Unrendered<AnswerOutcome> {
  if (lacksInputs(cluster, orders)) return outcome;
  if (!isDoubtful(cluster, horizon)) return withCheck(outcome, { what: 'lasts' });
  const args = { share: printLikelihood(holdingShareOf(cluster, horizon)), months: horizon };
  const why = message(horizon === 0 ? unlikelyToday : unlikely, args);
  return withCheck(outcome, { what: 'lasts', trouble: trouble('warning', why) });
}

/** Returns the search over the futures, and the fleet of the order. The horizon is a string because it is a cache key. */
const searchOf = remembered((cluster: Description, horizonKey: string) => {
  const horizon = Number(horizonKey);
  const orders = ordersOf(cluster, horizon);
  // `because` is null if the load is unknown or a formula sets the count, and then there is no count to search for.
  const counters = countersOf(cluster, cluster.demand).filter((counter) =>
    orders.some(({ component, because }) => component === counter.component && because !== null),
  );
  const likely = new LikelyCounts(cluster, counters, horizon);
  const ordered = once(() =>
    lacksInputs(cluster, orders)
      ? likely.middle
      : likely.confirmed(
          likely.withoutSpareServers(likely.fewestFor(doubtfulShare, likely.middle), doubtfulShare),
        ),
  );
  const counterOf = ({ component }: Order) => counters.find((counter) => counter.component === component);
  // The first month in which the machines of the middle estimates fall short in most futures, or in a sample.
  const doubtfulMonth = once(() => {
    const isDoubtfulIn = (month: number) =>
      !likely.holds(withPresentMachines(likely.middle), doubtfulShare, month) ||
      likely.fillsDiskInSample(withPresentMachines(likely.middle), month);
    return hasGrowth(cluster.demand) ? (fewest(isDoubtfulIn, horizon, horizon) ?? horizon) : 0;
  });
  return { likely, ordered, counterOf, doubtfulMonth };
});

/** Returns what `size` orders: the counts of the middle estimates, raised until they are enough in half of the futures. */
export function lastingOrdersOf(cluster: Description, horizon = defaultHorizon): readonly Order[] {
  const orders = ordersOf(cluster, horizon);
  if (lacksInputs(cluster, orders)) return orders;
  const { likely, ordered, counterOf, doubtfulMonth } = searchOf(cluster, `${horizon}`);
  return orders.map((order): Order => {
    const counter = counterOf(order);
    const mid = counter === undefined ? 0 : countIn(ordered(), counter);
    if (counter === undefined || mid === order.count.mid) return order;
    const count = lazyInterval((end) =>
      end === 'mid' ? mid : (end === 'low' ? Math.min : Math.max)(mid, order.count[end]),
    );
    const raisedFrom = doubtfulMonth();
    const fillsDisk =
      order.component === 'tikv' && likely.fillsDiskInSample(withPresentMachines(likely.middle), raisedFrom);
    const because = order.short
      ? order.because
      : fillsDisk
        ? 'disk-space'
        : (scarcestResource(likely, counter, horizon) ?? order.because);
    if (mid <= order.present) return { ...order, count, raisedFrom, because, add: [], short: null };
    const add = newNodesOf(cluster, countsOf(ordered(), counter.search), order.component);
    const isShortEarlier = order.short !== null && order.short.month <= raisedFrom;
    const short = isShortEarlier
      ? order.short
      : ({ month: raisedFrom, allUp: false, only: fillsDisk ? 'fills-disk' : 'lasts' } as const);
    return { ...order, count, raisedFrom, because, add, short };
  });
}

/** Returns the machines at each of a component's sites once the order is bought. */
export function orderedCountsOf(cluster: Description, { search }: Counter, horizon: number): Counts {
  return countsOf(searchOf(cluster, `${horizon}`).ordered(), search);
}

/** Returns the resource of a component that runs short most often with the count of the middle estimates. */
function scarcestResource(likely: LikelyCounts, counter: Counter, month: number): Resource | undefined {
  const { search, component } = counter;
  const resources = likely
    .missedBy(search, likely.middle)
    .slice(0, futuresForReason)
    .flatMap((future) => {
      const lacks = search.lacks(countsOf(likely.middle, search), future, { month, end: 'mid' });
      const worst = lacks.find((lack) => lack.component === component);
      return worst !== undefined && 'resource' in worst ? worst.resource : [];
    });
  return [...groupBy(resources, (resource) => resource).values()].sort((a, b) => b.length - a.length)[0]?.[0];
}

/** Returns a count for each order, with which all components together are enough in 80 % of the futures. */
export function safeCountsOf(cluster: Description, orders: readonly Order[], horizon: number): number[] {
  const { likely, ordered, counterOf } = searchOf(cluster, `${horizon}`);
  const safe = likely.fewestFor(recommendedShare, ordered());
  return orders.map((order) => {
    const counter = counterOf(order);
    return Math.max(order.count.mid, counter ? countIn(safe, counter) : 0);
  });
}
