/** Lists the links that menus and completions offer to cut. */

import { endNamed, type Link, linkName } from '../../network/links';
import type { Network } from '../../network/network';

/** The number of links between 16 sites. Any further link can still be typed. */
const maxLinks = 120;

/**
 * Returns the links, those that most sites share first. The line between two cities is among them also if the plan has
 * no entry for it. A cluster with one site has none.
 */
export function listLinks({ sites, links }: Network): Link[] {
  const cities = [...new Set(sites.all.flatMap(({ city }) => city.split('/').at(-1) || []))].map((name) =>
    endNamed(sites.all, name),
  );
  const betweenCities = cities.flatMap((one, index) =>
    cities.slice(index + 1).flatMap((other) => links.between(one, other) ?? []),
  );
  const pairsOf = ({ ends }: Link) => ends[0].length * ends[1].length;
  return [...new Map([...links.all(), ...betweenCities].map((link) => [linkName(link), link])).values()]
    .sort((a, b) => pairsOf(b) - pairsOf(a))
    .slice(0, maxLinks);
}
