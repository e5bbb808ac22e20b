import type { Description } from '../../model/description/describe';
import { fillsUnknownDisks } from '../../model/disks/account/stated-disks';
import { recommendedShare } from '../../model/results/design-result';
import { knowsLoad } from '../../model/sizing/demand';
import { hasWorkload } from '../../model/sizing/subject';
import { countersOf } from './count-nodes';
import { holdingShareOf } from './futures';
import { countIn, LikelyCounts } from './likely-counts';
import type { Order } from './order';
import { orderedCountsOf } from './verdict/accepted-orders';

/** Returns the fraction of the futures in which the nodes are enough. Null if the load or the stores' disks are unknown. */
export function lastingShareOf(
  described: Description,
  orders: readonly Order[],
  horizon: number,
): number | null {
  // If an order is short of nodes because a failure must be survived, it is short in every future.
  if (orders.some(({ short, because }) => short !== null && because === 'failures')) return 0;
  return lacksInputs(described, orders) ? null : holdingShareOf(described, horizon);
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

/** Returns a count for each order, with which all components together are enough in 80 % of the futures. */
export function safeCountsOf(described: Description, orders: readonly Order[], horizon: number): number[] {
  // `because` is null if the load is unknown or a formula sets the count, and then there is no count to search for.
  const counters = countersOf(described, described.demand).filter((counter) =>
    orders.some(({ component, because }) => component === counter.component && because !== null),
  );
  const ordered = new Map(counters.map((one) => [one.search, orderedCountsOf(described, one, horizon)]));
  const safe = new LikelyCounts(described, counters, horizon).fewestFor(recommendedShare, ordered);
  return orders.map((order) => {
    const counter = counters.find(({ component }) => component === order.component);
    return Math.max(order.count.mid, counter ? countIn(safe, counter) : 0);
  });
}
