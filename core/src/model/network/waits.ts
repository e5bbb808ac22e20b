/** Computes how long requests wait on the network, in ms. The time that the servers work is not included. */

import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import { type Hop, hopsOf, type Leg, type RequestKind, roundsOf } from './hops';
import type { Distance } from './links';
import { type Network, withPdLeaderAt } from './network';
import { type Parties, type Route, routesOf } from './routes';
import type { Site, SiteShare } from './sites';

type End = 'low' | 'mid' | 'high';

export interface Wait {
  readonly kind: RequestKind;
  /** The middle is the mean over the places of the leaders. The ends are those of the best and of the worst place. */
  readonly ms: Interval;
  /** The mean time of each hop. They add up to the middle. */
  readonly hops: readonly { readonly what: Hop['what']; readonly ms: number }[];
}

/** The mean waits of a short range and of an update. */
export interface Waits {
  readonly readMs: number;
  readonly writeMs: number;
}

/** Returns true if some requests can be served: a TiDB, a PD member and a majority of some Region are up. */
export function isServing({ regions, servers, pdLeader }: Network): boolean {
  return regions.length > 0 && servers.length > 0 && pdLeader.places.length > 0;
}

/** Returns every combination of the parties of a request from one site, each with its share of those requests. */
export function partiesFrom(
  { pdLeader, regions }: Network,
  origin: Site,
): (Parties & { readonly share: number })[] {
  return pdLeader.places.flatMap((pd) =>
    regions.map((region) => ({ share: pd.share * region.share, origin, pdLeader: pd.site, region })),
  );
}

/** Returns the time of a route. `end` chooses the end of each link's range of round trips. */
export function routeMs({ links }: Network, route: Route, end: End = 'mid'): number {
  return sum(route.map(({ from, to }) => links.distance(from, to).roundTripMs[end]));
}

/** Returns the time of one hop between these parties, from its fastest route to its slowest. */
export function hopMs(network: Network, leg: Leg, parties: Parties): Interval {
  const times = routesOf(network, leg, parties).map((route) => routeMs(network, route));
  const { low, mid, high } = roundsOf(leg);
  return {
    low: low * Math.min(...times),
    mid: (mid * sum(times)) / times.length,
    high: high * Math.max(...times),
  };
}

/** Returns the times of the hops of a request, for each combination of its parties. */
function timesOf(network: Network, origin: Site, kind: RequestKind) {
  const hops = hopsOf(kind, network.facts.version);
  return partiesFrom(network, origin).map((parties) => {
    const byLeg = new Map<Leg, Interval>();
    const times = hops.map(({ leg }) => cached(byLeg, leg, () => hopMs(network, leg, parties)));
    return { share: parties.share, times };
  });
}

const knownWaits = remembered((_: Network) => new Map<string, Wait>());

/** Returns what a request from the TiDB at a site waits. The network must be serving. */
export function waitOf(network: Network, origin: Site, kind: RequestKind): Wait {
  return cached(knownWaits(network), `${kind} ${origin.name}`, () => {
    const cases = timesOf(network, origin, kind);
    const totals = (end: End) => cases.map(({ times }) => sum(times.map((time) => time[end])));
    const hops = hopsOf(kind, network.facts.version).map(({ what }, index) => ({
      what,
      ms: sum(cases.map(({ share, times }) => share * (times[index]?.mid ?? 0))),
    }));
    const mid = sum(hops.map(({ ms }) => ms));
    const low = totals('low').reduce((a, b) => Math.min(a, b), mid);
    const high = totals('high').reduce((a, b) => Math.max(a, b), mid);
    return { kind, ms: { low, mid, high }, hops };
  });
}

/** Returns the mean waits of the requests from these sites, by default those of the application. */
export function meanWaitsOf(
  network: Network,
  origins: readonly SiteShare[] = network.application.places,
): Waits {
  const meanOf = (kind: RequestKind) =>
    sum(origins.map(({ site, share }) => share * waitOf(network, site, kind).ms.mid));
  return { readMs: meanOf('read'), writeMs: meanOf('write') };
}

/** Returns the application's mean wait for a write with PD's leader at each site that has a member, the fastest first. */
export function writeWaitsByPdSite(network: Network): { readonly site: Site; readonly ms: number }[] {
  const members = network.facts.nodes.filter(({ role, isDown }) => role === 'pd' && !isDown);
  return [...new Set(members.flatMap(network.sites.of))]
    .map((site) => ({ site, ms: meanWaitsOf(withPdLeaderAt(network, site)).writeMs }))
    .sort((a, b) => a.ms - b.ms);
}

/**
 * Returns the time of one message of an election: half the longest stated round trip between two stores, and at least
 * 1 ms. An assumed round trip is too short to show beside timeouts of seconds.
 */
export const electionMessageMs = remembered(({ facts, sites, links }: Network): number => {
  const withStores = [
    ...new Set(facts.nodes.flatMap((node) => (node.role === 'tikv' ? sites.of(node) : []))),
  ];
  const longestFrom = (one: Site) =>
    Math.max(...withStores.map((other) => links.distance(one, other).stated?.value.mid ?? 0));
  return Math.max(2, ...withStores.map(longestFrom)) / 2;
});

/** Returns true if users would notice the difference of two waits: it is both 10 % and 2 ms. */
export function differsNoticeably(oneMs: number, otherMs: number): boolean {
  return Math.abs(oneMs - otherMs) >= Math.max(2, 0.1 * Math.min(oneMs, otherMs));
}

/** Returns true if a round trip takes 5 ms or more. */
export function isLong({ roundTripMs }: Distance): boolean {
  return roundTripMs.mid >= 5;
}

/** Returns true if a link takes 5 ms or more. Screens then give the waits without being asked. */
export function hasLongLink({ links, sites }: Network): boolean {
  return sites.all.some((one) =>
    sites.all.some((other) => one !== other && isLong(links.distance(one, other))),
  );
}
