/** Defines a cut in the network, and finds out on which side of each cut a node is. */

import { cached } from '../../base/collections/maps';
import type { Network } from './network';
import type { LocatedNode, Site, Sites } from './sites';

export interface CutSide {
  /** The ids of the nodes that are known to be on this side. */
  readonly ids: ReadonlySet<string>;
  /** The ids of the nodes that may be on this side, because their location is unknown. */
  readonly perhaps: ReadonlySet<string>;
  /** The sites that are on this side as a whole. */
  readonly sites: readonly Site[];
}

/** Two sides between which no packet passes. The network finds no other route. */
export type Cut = readonly [CutSide, CutSide];

/** The sites, divided further wherever a cut separates the nodes of one site. Such a site or part is a *place*. */
export interface CutPlaces extends Sites {
  /** Returns true if packets pass between two places. */
  readonly reaches: (one: Site, other: Site) => boolean;
  /** Returns a text that is the same for the places that are on the same sides of all cuts. */
  readonly sidesOf: (place: Site) => string;
  /** Returns the site that contains a place. */
  readonly siteOf: (place: Site) => Site;
  /** Returns true if no file says on which side of some cut a node is. */
  readonly isUncertain: (node: LocatedNode) => boolean;
}

/** Returns true if no cut separates the nodes with these ids. A node of unknown location is on neither side. */
export function areConnected(cuts: readonly Cut[], one: string, other: string): boolean {
  return !cuts.some(([a, b]) => (a.ids.has(one) && b.ids.has(other)) || (b.ids.has(one) && a.ids.has(other)));
}

/**
 * Returns the places of the nodes. With `likely`, a node of unknown location is at its guessed site, or else at any.
 * With `proven`, it is on neither side, so that a guess fails nothing.
 */
export function placesOf(
  { sites, facts }: Network,
  cuts: readonly Cut[],
  standing: 'likely' | 'proven',
): CutPlaces {
  // A signature has one character for each cut: `0` or `1` for its sides, and `-` for neither.
  const signatureOf = (site: Site, id = '') =>
    cuts
      .map((cut) => String(cut.findIndex((side) => side.ids.has(id) || side.sites.includes(site)))[0])
      .join('');
  const known = new Map(sites.all.map((site) => [site, { site, signature: signatureOf(site) }]));
  const parts = new Map<string, Site>();
  const placeAt = (site: Site, signature: string) =>
    signature === known.get(site)?.signature
      ? site
      : cached(parts, `${signature} ${site.name}`, () => {
          const place = { ...site, part: signature };
          known.set(place, { site, signature });
          return place;
        });
  const isUncertain = (node: LocatedNode) => {
    const possible = sites.of({ ...node, likelyDomains: node.domains });
    return (
      (facts.hasUnnamedZones && cuts.length > 0) ||
      new Set(possible.map((site) => signatureOf(site, node.id))).size > 1 ||
      cuts.some((cut) => cut.some((side) => side.sites.length === 0 && side.perhaps.has(node.id)))
    );
  };
  const of = (node: LocatedNode) =>
    sites
      .of(node)
      .map((site) =>
        placeAt(
          site,
          standing === 'proven' && isUncertain(node) ? '-'.repeat(cuts.length) : signatureOf(site, node.id),
        ),
      );
  const sidesOf = (place: Site) => known.get(place)?.signature ?? '';
  const reaches = (one: Site, other: Site) => {
    const [a, b] = [sidesOf(one), sidesOf(other)];
    return cuts.every((_, index) => a[index] === '-' || b[index] === '-' || a[index] === b[index]);
  };
  return {
    all: sites.all,
    of,
    reaches,
    sidesOf,
    isUncertain,
    siteOf: (place) => known.get(place)?.site ?? place,
  };
}

/** Returns true if a cut separates the stores of one site. */
export function dividesStores({ facts }: Network, places: CutPlaces): boolean {
  return facts.nodes.some(
    (node) => node.role === 'tikv' && places.of(node).some(({ part }) => part !== undefined),
  );
}
