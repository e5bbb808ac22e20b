/** Puts the cut of a simulation into a picture: which links are cut, and what each zone's TiDB can still do. */

import type { CutResult, SiteReach } from '../../model/results/network/cut-result';
import type { Picture, PictureLink, PictureZone } from '../../model/results/picture/picture';
import { instancesIn } from '../../model/results/picture/topology';

/** Returns the links that a picture draws, also the folded ones. */
export function drawnLinksOf({ links }: Picture): readonly PictureLink[] {
  return links;
}

/**
 * Returns the names of the drawn links that are cut, also as a part of a wider link or of a partition. `downIds` are
 * the nodes that do not run, and so are on neither side.
 */
export function cutLinksIn(picture: Picture, cut: CutResult, downIds: ReadonlySet<string>): Set<string> {
  const cutOff = new Set(cut.cutOff);
  const isCutOff = (ids: readonly string[]) =>
    ids.some((id) => cutOff.has(id)) && ids.every((id) => cutOff.has(id) || downIds.has(id));
  const isCut = ({ cutBy, nodeIds: [one, other] }: PictureLink) =>
    cutBy.some((name) => cut.links.includes(name)) || isCutOff(one) !== isCutOff(other);
  return new Set(drawnLinksOf(picture).flatMap((link) => (isCut(link) ? link.name : [])));
}

/** Returns the names of the links that lead nowhere, because all nodes at one end are down. */
export function deadLinksIn(picture: Picture, downIds: ReadonlySet<string>): string[] {
  const isDown = (ids: readonly string[]) => ids.length > 0 && ids.every((id) => downIds.has(id));
  return drawnLinksOf(picture).flatMap(({ name, nodeIds }) => (nodeIds.some(isDown) ? name : []));
}

/** Returns the sites that each zone stands for. A site without a zone of its own goes to the zone of its TiDB. */
export function reachesByZone(
  { cities }: Picture,
  { sites }: CutResult,
): ReadonlyMap<PictureZone['node'], readonly SiteReach[]> {
  const zones = cities.flatMap((city) => city.zones);
  const homes = sites.map(
    ({ site, servers }) =>
      zones.find((zone) => zone.sites.includes(site)) ??
      zones.find(({ node }) => instancesIn(node).some(({ id }) => servers.includes(id))),
  );
  return new Map(zones.map((zone) => [zone.node, sites.filter((_, index) => homes[index] === zone)]));
}
