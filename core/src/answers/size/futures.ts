/** Judges a cluster in sampled futures. `size` and `design` take their likelihoods from this module. */

import { fewest } from '../../base/collections/fewest';
import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import type { Fleet } from '../../model/capacity/fleet';
import { beyondLimits, exceeds, needsNodes, type Shortfall } from '../../model/capacity/judge';
import { onStatedDisks } from '../../model/capacity/stated-disks';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import type { Component } from '../../model/results/resource';
import { type Demand, futuresOf } from '../../model/sizing/demand';

export const futureCount = 128;

/** Returns the number of futures that a design may miss if it must hold in the fraction `share` of them. */
export function missesFor(share: number): number {
  return Math.floor(futureCount * (1 - share) + 1e-9);
}

/** The number of months within which the first limit is searched for, unless the horizon is longer. */
const monthsMost = 120;

export const futuresFor = remembered((demand: Demand) => futuresOf(demand, futureCount));

/** Returns the shortfalls that more or larger machines would fix, with all nodes up or after a failure. Worst first. */
export function shortfallsOf(fleet: Fleet, demand: Demand, month: number): Shortfall[] {
  return beyondLimits(fleet, demand, { month, end: 'mid' }).filter(needsMachines);
}

function needsMachines(usage: Usage): boolean {
  return needsNodes(usage) || usage.component === 'pd';
}

/** Returns a lazy judge for each future in the month `key`. `holds` stops at the first shortfall. */
const judgesIn = remembered((cluster: Description, key: string) =>
  futuresFor(cluster.demand).map((future) => {
    const [fleet, demand, month] = [placedFleetOf(cluster), onStatedDisks(future), Number(key)];
    const holds = once(() => !exceeds(fleet, demand, { month, end: 'mid' }, needsMachines));
    return { holds, shortfalls: once(() => (holds() ? [] : shortfallsOf(fleet, demand, month))) };
  }),
);

function shortIn(cluster: Description, month: number): Shortfall[][] {
  return judgesIn(cluster, `${month}`).map(({ shortfalls }) => shortfalls());
}

/** Returns true if `holdsOf` is at least `share`. It judges only as many futures as necessary. */
export function holdsAtLeast(cluster: Description, horizon: number, share: number): boolean {
  let wanted = futureCount - missesFor(share);
  return judgesIn(cluster, `${horizon}`).some(({ holds }) => holds() && --wanted <= 0);
}

/** Returns the fraction of the futures in which the nodes are enough for `horizon` months. */
export function holdsOf(cluster: Description, horizon: number): number {
  return judgesIn(cluster, `${horizon}`).filter(({ holds }) => holds()).length / futureCount;
}

/** Returns in how many futures the nodes of one component are not enough for `horizon` months. */
export function missesOf(cluster: Description, horizon: number, component: Component): number {
  return shortIn(cluster, horizon).filter((own) => own.some((one) => one.component === component)).length;
}

/** Returns the resources that run short in some futures, the most frequent first. */
export function shortagesOf(cluster: Description, horizon: number): Design['shortages'] {
  const all = shortIn(cluster, horizon).flatMap((own, future) => own.map((one) => ({ ...one, future })));
  return [...groupBy(all, ({ component, resource }) => `${component} ${resource}`).values()]
    .map((own) => ({
      component: own[0].component,
      resource: own[0].resource,
      share: new Set(own.map(({ future }) => future)).size / futureCount,
    }))
    .sort((a, b) => b.share - a.share);
}

/** Returns the first month in which a resource runs short by the middle estimates, and that resource. */
export function runsOutOf(cluster: Description, horizon: number): Design['runsOut'] {
  const inMonth = (month: number) => shortfallsOf(placedFleetOf(cluster), cluster.demand, month);
  const month = fewest((tried) => inMonth(tried).length > 0, horizon, Math.max(horizon, monthsMost));
  const [first] = month === undefined ? [] : inMonth(month);
  if (month === undefined || first === undefined) return null;
  return { component: first.component, resource: first.resource, month, failure: first.failure ?? null };
}
