/** Finds the slowest and the fastest of the application's requests, with their hops. Times are in ms. */

import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import { hopsOf, type Leg, type RequestKind, roundsOf } from './hops';
import type { Distance } from './links';
import type { Network } from './network';
import { type Route, routesOf } from './routes';
import { partiesFrom, routeMs } from './waits';

/** A hop of one request, which takes its route `rounds` times. */
export interface TakenHop {
  readonly leg: Leg;
  readonly route: Route;
  readonly rounds: number;
}

/** Returns the time of some hops. The range comes from the ranges of the round trips. */
export function takenMs(network: Network, hops: readonly TakenHop[]): Interval {
  const at = (end: keyof Interval) =>
    sum(hops.map(({ route, rounds }) => rounds * routeMs(network, route, end)));
  return { low: at('low'), mid: at('mid'), high: at('high') };
}

/**
 * Returns the hops of the request that 99 % of the application's requests of one kind are no slower than. Each hop takes
 * its slowest route. The list is empty if the network is not serving.
 */
export function tailHopsOf(network: Network, kind: RequestKind): TakenHop[] {
  let slowerShare = 0;
  for (const { share, hops } of requestsOf(network, kind, 'high', (route) => -routeMs(network, route))) {
    slowerShare += share;
    if (slowerShare > 0.01) return hops;
  }
  return [];
}

/**
 * Returns the least time that any of the application's requests of one kind waits, and the longest round trip in it.
 * Only the round trips that the plan states count, each with its low end.
 */
export function leastWaitOf(
  network: Network,
  kind: RequestKind,
): { ms: number; longest: Distance | undefined } {
  const statedOn = (route: Route) =>
    route.map(({ from, to }) => network.links.distance(from, to)).filter(({ isAssumed }) => !isAssumed);
  const [fastest] = requestsOf(network, kind, 'low', (route) =>
    sum(statedOn(route).map(({ roundTripMs }) => roundTripMs.low)),
  );
  const [longest] = (fastest?.hops ?? [])
    .flatMap(({ route }) => statedOn(route))
    .sort((a, b) => b.roundTripMs.low - a.roundTripMs.low);
  return { ms: fastest?.cost ?? 0, longest };
}

/** Returns a request for each combination of parties, the cheapest first. Each hop takes its cheapest route. */
function requestsOf(
  network: Network,
  kind: RequestKind,
  end: 'low' | 'high',
  costOf: (route: Route) => number,
) {
  return network.application.places
    .flatMap((origin) =>
      partiesFrom(network, origin.site).map((parties) => {
        const hops = hopsOf(kind, network.facts.version).map(({ leg }) => ({
          leg,
          route: routesOf(network, leg, parties).reduce((a, b) => (costOf(b) < costOf(a) ? b : a)),
          rounds: roundsOf(leg)[end],
        }));
        const cost = sum(hops.map(({ route, rounds }) => rounds * costOf(route)));
        return { share: origin.share * parties.share, hops, cost };
      }),
    )
    .sort((a, b) => a.cost - b.cost);
}
