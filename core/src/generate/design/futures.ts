/** How a design fares in sampled futures. The judge is that of `size`. */

import { fewest } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import type { Fleet } from '../../model/capacity/fleet';
import { judgeCapacity, needsNodes, type Shortfall } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import { type Demand, futuresOf } from '../../model/sizing/demand';

export const futureCount = 128;

/** How many futures a design that holds in this share of them may miss. */
export function missesFor(share: number): number {
  return Math.floor(futureCount * (1 - share) + 1e-9);
}

/** How far the first limit is looked for, unless the horizon is further. */
const monthsMost = 120;

export const futuresFor = remembered((cluster: Description) => futuresOf(cluster.demand, futureCount));

/** What more or larger machines would mend, with all nodes up or after a failure of the plan. The worst comes first. */
export function shortfallsOf(fleet: Fleet, demand: Demand, month: number): Shortfall[] {
  return judgeCapacity(fleet, demand, { month, end: 'mid' }).shortfalls.filter(
    (one) => needsNodes(one) || one.component === 'pd',
  );
}

/** For each future, what is not enough in the month. */
const shortIn = remembered((cluster: Description, month: string) =>
  futuresFor(cluster).map((future) => shortfallsOf(placedFleetOf(cluster), future, Number(month))),
);

/** The share of the futures in which the nodes are enough for `horizon` months. */
export function holdsOf(cluster: Description, horizon: number): number {
  return shortIn(cluster, `${horizon}`).filter(({ length }) => length === 0).length / futureCount;
}

/** What is not enough in the other futures, the most frequent first. */
export function shortagesOf(cluster: Description, horizon: number): Design['shortages'] {
  const all = shortIn(cluster, `${horizon}`).flatMap((own, future) => own.map((one) => ({ ...one, future })));
  return [...groupBy(all, ({ component, resource }) => `${component} ${resource}`).values()]
    .map((own) => ({
      component: own[0].component,
      resource: own[0].resource,
      share: new Set(own.map(({ future }) => future)).size / futureCount,
    }))
    .sort((a, b) => b.share - a.share);
}

/** By the middle figures: the first month in which something is not enough, and what. */
export function runsOutOf(cluster: Description, horizon: number): Design['runsOut'] {
  const inMonth = (month: number) => shortfallsOf(placedFleetOf(cluster), cluster.demand, month);
  const month = fewest((tried) => inMonth(tried).length > 0, horizon, Math.max(horizon, monthsMost));
  const [first] = month === undefined ? [] : inMonth(month);
  if (month === undefined || first === undefined) return null;
  return { component: first.component, resource: first.resource, month, failure: first.failure ?? null };
}
