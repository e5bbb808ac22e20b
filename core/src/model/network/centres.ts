/** Tells the two centres of DR auto-sync apart. Each may have several sites. */

import type { Planned } from '../../input/formats/plan/plan';
import { joins } from './links';
import type { Network } from './network';
import type { LocatedNode, Site } from './sites';

/** Returns the centre of a site in lower case, or undefined without DR auto-sync. */
export function centreOf({ facts }: Pick<Network, 'facts'>, { path }: Site): string | undefined {
  return path.get(facts.keys.centre ?? '')?.toLowerCase();
}

/** Returns true if a node can only be in the DR centre. */
export function isInDr(network: Network, node: LocatedNode): boolean {
  const dr = network.facts.drAutoSync?.dr.toLowerCase();
  return dr !== undefined && network.sites.of(node).every((site) => centreOf(network, site) === dr);
}

/** Returns the figures that the plan states for the links between the two centres, each once. */
export function linksBetweenCentres(network: Network): {
  readonly roundTrips: readonly Planned<'duration'>[];
  readonly bandwidths: readonly Planned<'byteRate'>[];
} {
  const { facts, sites, links } = network;
  const sitesOf = (centre = '') =>
    sites.all.filter((site) => centreOf(network, site) === centre.toLowerCase());
  const inDr = sitesOf(facts.drAutoSync?.dr);
  const pairs = sitesOf(facts.drAutoSync?.primary).flatMap((one) =>
    inDr.flatMap((other) => (one === other ? [] : { one, other })),
  );
  return {
    roundTrips: [...new Set(pairs.flatMap(({ one, other }) => links.distance(one, other).stated ?? []))],
    bandwidths: links
      .all()
      .filter((link) => pairs.some(({ one, other }) => joins(link, one, other)))
      .flatMap(({ entry }) => entry?.bandwidth ?? []),
  };
}
