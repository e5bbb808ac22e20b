/** Computes how long the requests wait that still succeed while nodes are down or links are cut. */

import { sum } from '../../base/collections/sum';
import { meanRegionsAfterCuts } from './leaders-after-cut';
import type { Distance } from './links';
import type { Network } from './network';
import type { Reach, RequestOrigin } from './reach';
import { type Site, sharesBySite } from './sites';
import { isServing, meanWaitsOf, type Waits } from './waits';

/** Returns the mean waits of the requests from these origins. Returns null if none of them can write. */
export function waitsFrom(reach: Reach, origins: readonly RequestOrigin[]): Waits | null {
  const served = origins.flatMap((origin) => {
    const network = reach.situation.cuts.length === 0 ? reach.network : networkSeenFrom(reach, origin);
    return origin.isCutOff || !isServing(network)
      ? []
      : { weight: origin.weight, ...meanWaitsOf(network, [{ site: origin.site, share: 1 }]) };
  });
  const total = sum(served.map(({ weight }) => weight));
  const meanOf = (key: keyof Waits) => sum(served.map((one) => (one[key] * one.weight) / total));
  return served.length === 0 ? null : { readMs: meanOf('readMs'), writeMs: meanOf('writeMs') };
}

/** Returns the network with only the leaders that an origin reaches, and the followers that those reach. */
function networkSeenFrom(reach: Reach, origin: RequestOrigin): Network {
  const { network, leading, places } = reach;
  const { regions } = meanRegionsAfterCuts(network, places);
  const { reaches, siteOf } = places;
  const reached = regions.filter(({ leader }) => origin.forwards || reaches(origin.place, leader));
  const total = sum(reached.map(({ share }) => share));
  const seats = leading.filter((seat) => !reach.lossOf(origin, seat).lacksPd);
  const usual = seats.filter(({ place }) =>
    network.pdLeader.places.some(({ site }) => site === siteOf(place)),
  );
  const { links, sites } = network;
  /** A forwarded request takes the shortest way through a third site. */
  const distance = (one: Site, other: Site): Distance => {
    const direct = links.distance(one, other);
    const detours = reaches(one, other)
      ? []
      : sites.all.filter((via) => reaches(one, via) && reaches(via, other));
    const [shortest] = detours
      .map((via) => links.distance(one, via).roundTripMs.mid + links.distance(via, other).roundTripMs.mid)
      .sort((a, b) => a - b);
    return shortest === undefined
      ? direct
      : { ...direct, roundTripMs: { low: shortest, mid: shortest, high: shortest } };
  };
  return {
    ...network,
    links: { ...links, distance },
    pdLeader: {
      ...network.pdLeader,
      places: sharesBySite((usual.length > 0 ? usual : seats).map(({ place }) => [siteOf(place), 1])),
    },
    regions: reached.map((region) => ({
      ...region,
      share: region.share / total,
      leader: siteOf(region.leader),
      followers: region.followers.flatMap((follower) =>
        reaches(region.leader, follower.site) ? { ...follower, site: siteOf(follower.site) } : [],
      ),
    })),
  };
}
