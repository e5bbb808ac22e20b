/** Lays a hop over the sites. Waits, percentiles and traffic all come from these routes, so they cannot disagree. */

import { centreOf } from './centres';
import type { Leg } from './hops';
import type { Network } from './network';
import type { RegionPlace } from './region-places';
import { type Readers, readersAt } from './replica-reads';
import type { Site } from './sites';

/** Where the parties of one request are. */
export interface Parties {
  /** The site of the TiDB server. */
  readonly origin: Site;
  readonly pdLeader: Site;
  readonly region: RegionPlace;
}

/** A message and its reply. */
export interface Trip {
  readonly from: Site;
  readonly to: Site;
  /** Who answers. `read-index` is the leader, which a follower asks before it serves a read. */
  readonly peer: 'pd' | 'leader' | 'follower' | 'read-index';
}

/** The trips of one hop, which follow one another. */
export type Route = readonly Trip[];

/** Returns the routes that a hop may take. They are equally likely, and there is at least one. */
export function routesOf(network: Network, leg: Leg, { origin, pdLeader, region }: Parties): Route[] {
  if (leg === 'timestamp') return [[{ from: origin, to: pdLeader, peer: 'pd' }]];
  if (leg === 'majority') {
    const last = lastToConfirm(network, region);
    return [last === undefined ? [] : [{ from: region.leader, to: last, peer: 'follower' }]];
  }
  if (leg === 'leader') return [[{ from: origin, to: region.leader, peer: 'leader' }]];
  const choices = readersAt(network, origin).map((readers) => ({
    count: readers.count,
    routes: readRoutes(readers, leg, origin, region),
  }));
  const [first, second] = choices;
  if (first && !second) return first.routes;
  // The servers of this site differ. Each route is repeated as often as it is likely.
  const common = choices.reduce((product, { routes }) => product * routes.length, 1);
  return choices.flatMap(({ count, routes }) =>
    Array.from({ length: (count * common) / routes.length }, () => routes).flat(),
  );
}

/**
 * Returns the routes to the replicas among which a read chooses. Of the close replicas it prefers the leader, and it
 * takes the leader if none is close. Sources: TiDB documentation, follower-read; tikv/client-go, `calculateScore`.
 */
function readRoutes(
  { mode, close }: Readers,
  leg: Leg,
  origin: Site,
  { leader, followers }: RegionPlace,
): Route[] {
  const toLeader: Route = [{ from: origin, to: leader, peer: 'leader' }];
  const through = (some: typeof followers) =>
    some.map(
      ({ site }): Route => [
        { from: origin, to: site, peer: 'follower' },
        { from: site, to: leader, peer: 'read-index' },
      ],
    );
  if (mode === 'leader-and-follower') return [toLeader, ...through(followers)];
  // `closest-adaptive` sends reads below 4 KiB to the leader.
  const seeksClose = mode === 'closest-replicas' || (mode === 'closest-adaptive' && leg === 'scan');
  const chosen =
    seeksClose && !close.includes(leader.name)
      ? followers.filter(({ site }) => close.includes(site.name))
      : mode === 'follower'
        ? followers
        : [];
  return chosen.length > 0 ? through(chosen) : [toLeader];
}

/**
 * Returns the site of the last replica that a commit waits for, or undefined if the leader commits alone. That is the
 * farthest of the nearest majority. DR auto-sync also waits for a voter in the other centre, while one is up.
 */
export function lastToConfirm(
  { links, facts }: Network,
  { leader, followers, confirmations }: RegionPlace,
): Site | undefined {
  const msTo = (site: Site) => links.distance(leader, site).roundTripMs.mid;
  const voters = followers
    .flatMap(({ site, isVoter }) => (isVoter ? site : []))
    .sort((a, b) => msTo(a) - msTo(b));
  const inOtherCentre = voters.findIndex((site) => centreOf({ facts }, site) !== centreOf({ facts }, leader));
  return voters[Math.max(confirmations - 1, inOtherCentre)];
}
