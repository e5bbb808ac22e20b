/**
 * Judges a cluster in sampled futures. The commands `size` and `design` take their likelihoods from this module. A
 * *shortfall* is a resource beyond its limit. A cluster *holds* in a future if it has no shortfall there.
 */

import { fewest } from '../../base/collections/fewest';
import { cached, groupBy } from '../../base/collections/maps';
import { once, remembered, rememberedPair } from '../../base/collections/remembered';
import { queryRoles } from '../../base/facts/query-costs';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import type { Fleet } from '../../model/capacity/fleet';
import { beyondLimits, exceedsAnyLimit, needsNodes, type Shortfall } from '../../model/capacity/judge';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { withoutGuessedDisks } from '../../model/disks/account/stated-disks';
import type { Design } from '../../model/results/design-result';
import type { Component } from '../../model/results/resource';
import type { Demand } from '../../model/sizing/demand';
import { futuresOf } from '../../model/sizing/forecast/futures';
import { isCpuGuessed } from '../../model/sizing/measured/query-class';

export const futureCount = 128;

/** Returns the number of futures in which a design may fall short, if it must hold in the fraction `share` of them. */
export function allowedMisses(share: number): number {
  return Math.floor(futureCount * (1 - share) + 1e-9);
}

/** How many months ahead to search for the first shortfall, unless the horizon is longer. */
const maxMonths = 120;

/**
 * What a query costs in the futures: `any` cost within its range, or the `assumed` middle of that range. The two differ
 * only where that cost is a guess.
 */
export type QueryCosts = 'any' | 'assumed';

const futuresByFixedNames = remembered((_: Demand) => new Map<string, Demand[]>());

/** Returns the sampled futures of a demand. Equal futures are the same list, so they share their judgements. */
export function futuresFor(demand: Demand, costs: QueryCosts = 'any'): Demand[] {
  const roles = costs === 'any' ? [] : queryRoles.filter((role) => isCpuGuessed(demand.subject, role));
  const names = roles.flatMap((role) => [`${role}_cost`, `${role}_query_factor`]);
  return cached(futuresByFixedNames(demand), names.join(), () => futuresOf(demand, futureCount, names));
}

/** Returns the shortfalls that more or larger machines would fix, with all nodes up or after a failure. Worst first. */
export function shortfallsOf(fleet: Fleet, demand: Demand, month: number): Shortfall[] {
  return beyondLimits(fleet, demand, { month, end: 'mid' }).filter(needsMachines);
}

/** Returns true if more nodes would lower the usage. Also returns true for PD, which needs larger machines instead. */
function needsMachines(usage: Usage): boolean {
  return needsNodes(usage) || usage.component === 'pd';
}

/**
 * Returns two lazy functions per future, which judge the cluster in the given month. `holds` is faster than
 * `shortfalls`, because it stops at the first shortfall.
 */
function judgesIn(described: Description, month: number, costs?: QueryCosts): Judge[] {
  const futures = futuresFor(described.demand, costs);
  return cached(judgesByMonth(described, futures), month, () =>
    futures.map((future) => {
      const [fleet, demand] = [placedFleetOf(described), withoutGuessedDisks(future)];
      const holds = once(() => !exceedsAnyLimit(fleet, demand, { month, end: 'mid' }, needsMachines));
      return { holds, shortfalls: once(() => (holds() ? [] : shortfallsOf(fleet, demand, month))) };
    }),
  );
}

interface Judge {
  readonly holds: () => boolean;
  readonly shortfalls: () => Shortfall[];
}

const judgesByMonth = rememberedPair((_: Description, _futures: Demand[]) => new Map<number, Judge[]>());

/** Returns the shortfalls of each future in `month`. */
function shortfallsByFuture(described: Description, month: number, costs?: QueryCosts): Shortfall[][] {
  return judgesIn(described, month, costs).map(({ shortfalls }) => shortfalls());
}

/** Returns the fraction of the futures in which the nodes are enough for `horizon` months. */
export function holdingShareOf(described: Description, horizon: number, costs?: QueryCosts): number {
  return judgesIn(described, horizon, costs).filter(({ holds }) => holds()).length / futureCount;
}

/**
 * Returns the resource that runs short most often, if the nodes are enough in fewer than half of the futures. It judges
 * only as many futures as it takes to decide that.
 */
export function unlikelyEstimateOf(
  described: Description,
  horizon: number,
): Pick<Shortfall, 'component' | 'resource'> | undefined {
  let holding = 0;
  for (const { holds } of judgesIn(described, horizon)) {
    if (holds()) holding++;
    if (2 * holding >= futureCount) return undefined;
  }
  const failing = judgesIn(described, horizon).filter(({ holds }) => !holds());
  // Stop once the remaining futures cannot put another resource first.
  for (let judged = Math.ceil(failing.length / 2); ; judged++) {
    const [first, second] = shortagesAmong(failing.slice(0, judged).map(({ shortfalls }) => shortfalls()));
    const lead = ((first?.share ?? 0) - (second?.share ?? 0)) * futureCount;
    if (lead > failing.length - judged) return first;
  }
}

/** Returns in how many futures the nodes of one component are not enough for `horizon` months. */
export function countMissedFutures(
  described: Description,
  horizon: number,
  component: Component,
  costs?: QueryCosts,
): number {
  return shortfallsByFuture(described, horizon, costs).filter((shortfalls) =>
    shortfalls.some((shortfall) => shortfall.component === component),
  ).length;
}

/** Returns the resources that run short in some futures, the most frequent first. */
export function shortagesOf(
  described: Description,
  horizon: number,
  costs?: QueryCosts,
): Design['shortages'] {
  return shortagesAmong(shortfallsByFuture(described, horizon, costs));
}

function shortagesAmong(futures: readonly Shortfall[][]): Design['shortages'] {
  const allShortfalls = futures.flatMap((shortfalls, futureIndex) =>
    shortfalls.map(({ component, resource }) => ({ component, resource, future: futureIndex })),
  );
  return [...groupBy(allShortfalls, ({ component, resource }) => `${component} ${resource}`).values()]
    .map((shortfalls) => ({
      component: shortfalls[0].component,
      resource: shortfalls[0].resource,
      share: new Set(shortfalls.map(({ future }) => future)).size / futureCount,
    }))
    .sort((a, b) => b.share - a.share);
}

/** Returns the first month in which a resource runs short by the middle estimates, and that resource. */
export function firstShortageOf(described: Description, horizon: number): Design['runsOut'] {
  const shortfallsIn = (month: number) => shortfallsOf(placedFleetOf(described), described.demand, month);
  const month = fewest(
    (candidateMonth) => shortfallsIn(candidateMonth).length > 0,
    horizon,
    Math.max(horizon, maxMonths),
  );
  const [first] = month === undefined ? [] : shortfallsIn(month);
  if (month === undefined || first === undefined) return null;
  return { component: first.component, resource: first.resource, month, failure: first.failure ?? null };
}
