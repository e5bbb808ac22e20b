/** How a design fares in sampled futures. The judge and the search are those of `size`. */

import { countersOf } from '../../answers/size/count-nodes';
import { fewest } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Steps } from '../../base/steps';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { nodeCount } from '../../model/capacity/fleet';
import { judgeCapacity, needsNodes, type Shortfall } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import type { Component } from '../../model/results/size-result';
import { type Demand, futuresOf, type Work } from '../../model/sizing/demand';

export const futureCount = 128;

/** How far the first limit is looked for, unless the horizon is further. */
const monthsMost = 120;

const futuresFor = remembered((cluster: Description) => futuresOf(cluster.demand, futureCount));

/** What more or larger machines would mend, with all nodes up or after a failure of the plan. The worst comes first. */
function shortfallsOf(cluster: Description, demand: Demand, month: number): Shortfall[] {
  return judgeCapacity(placedFleetOf(cluster), demand, { month, end: 'mid' }).shortfalls.filter(
    (one) => needsNodes(one) || one.component === 'pd',
  );
}

/** For each future, the components that are not enough in the month. */
const shortIn = remembered((cluster: Description, month: string) =>
  futuresFor(cluster).map(
    (future) => new Set(shortfallsOf(cluster, future, Number(month)).map(({ component }) => component)),
  ),
);

/** The share of the futures in which the nodes are enough for `horizon` months. */
export function holdsOf(cluster: Description, horizon: number): number {
  return shortIn(cluster, `${horizon}`).filter(({ size }) => size === 0).length / futureCount;
}

/** How many nodes `size` would order, as the mean over all futures. PD needs larger machines, so all of its members count. */
export function* missingNodes(cluster: Description, horizon: number): Steps<Map<Component, number>> {
  const missing = new Map<Component, number>();
  const short = shortIn(cluster, `${horizon}`);
  const { groups } = placedFleetOf(cluster);
  for (const [at, future] of futuresFor(cluster).entries()) {
    const counters = countersOf(cluster, future);
    for (const component of short[at] ?? []) {
      const present = nodeCount(groups, component);
      const needed = counters
        .find((one) => one.component === component)
        ?.count({ month: horizon, end: 'mid' });
      const more = needed === undefined ? present : Math.max(0, needed - present);
      missing.set(component, (missing.get(component) ?? 0) + more / futureCount);
    }
    if (at % 16 === 15) yield;
  }
  return missing;
}

/** Raises each work of a demand to what is enough in this `share` of the cluster's futures, at the horizon. */
export function reserveFor(cluster: Description, horizon: number, share: number): (demand: Demand) => Demand {
  const keyOf = ({ component, resource }: Work) => `${component} ${resource}`;
  // The limit may be uncertain too.
  const loadOf = (work: Work) =>
    work.amount({ month: horizon, end: 'mid' }, cluster.demand.subject.stores) / work.limit;
  const sampled = groupBy(
    futuresFor(cluster).flatMap(({ works }) => works),
    keyOf,
  );
  const factors = new Map(
    cluster.demand.works.map((work) => {
      const loads = (sampled.get(keyOf(work)) ?? []).map(loadOf).sort((a, b) => a - b);
      const factor = (loads[Math.ceil(share * loads.length) - 1] ?? 0) / loadOf(work);
      return [keyOf(work), factor > 1 && Number.isFinite(factor) ? factor : 1];
    }),
  );
  return (demand) => ({
    ...demand,
    works: demand.works.map((work) => ({
      ...work,
      amount: (outlook, stores) => work.amount(outlook, stores) * (factors.get(keyOf(work)) ?? 1),
    })),
  });
}

/** By the middle figures: the first month in which something is not enough, and what. */
export function runsOutOf(cluster: Description, horizon: number): Design['runsOut'] {
  const inMonth = (month: number) => shortfallsOf(cluster, cluster.demand, month);
  const month = fewest((tried) => inMonth(tried).length > 0, horizon, Math.max(horizon, monthsMost));
  const [first] = month === undefined ? [] : inMonth(month);
  if (month === undefined || first === undefined) return null;
  return { component: first.component, resource: first.resource, month, failure: first.failure ?? null };
}
