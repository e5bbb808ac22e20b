/** Lays a hop over the sites. Waits, percentiles and traffic all come from these routes, so they cannot disagree. */

import { centreOf } from './centres';
import type { Leg } from './hops';
import type { Network } from './network';
import type { RegionPlace } from './region-places';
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
  const toLeader: Route = [{ from: origin, to: region.leader, peer: 'leader' }];
  const mode = leg === 'leader' ? undefined : network.facts.plan?.workload.replicaRead?.value;
  const throughFollowers = region.followers.map(
    ({ site }): Route => [
      { from: origin, to: site, peer: 'follower' },
      { from: site, to: region.leader, peer: 'read-index' },
    ],
  );
  const all = [toLeader, ...throughFollowers];
  // Sources: TiDB documentation, follower-read; tikv/client-go, internal/locate/replica_selector.go.
  // `closest-adaptive` sends reads below 4 KiB to the leader.
  const prefersOwnZone = mode === 'closest-replicas' || (mode === 'closest-adaptive' && leg === 'scan');
  if (prefersOwnZone) {
    const local = all.filter(([first]) => first?.to === origin);
    return local.length > 0 ? local : all;
  }
  if (mode === 'leader-and-follower') return all;
  return mode === 'follower' && throughFollowers.length > 0 ? throughFollowers : [toLeader];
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
