/** Lists what the requests from each site wait on the network. */

import { requestKinds } from '../../model/network/hops';
import type { Network } from '../../model/network/network';
import type { Site } from '../../model/network/sites';
import { isServing, waitOf } from '../../model/network/waits';
import type { SiteWaits } from '../../model/results/network/network-result';

/** The most sites that an answer lists. The number of links grows with its square. */
export const maxListedSites = 12;

/** Returns the sites that an answer lists, in alphabetical order. Those of the application are chosen first. */
export function listedSites({ sites, application }: Network): Site[] {
  const used = application.places.map(({ site }) => site);
  const chosen = [...new Set([...used, ...sites.all])].slice(0, maxListedSites);
  return sites.all.filter((site) => chosen.includes(site));
}

/** Returns the waits of each listed site that has a TiDB. The list is empty if nothing is served. */
export function siteWaitsOf(network: Network): SiteWaits[] {
  const listed = isServing(network) ? listedSites(network) : [];
  return network.servers
    .filter(({ site }) => listed.includes(site))
    .map(({ site }) => ({
      site: site.name,
      waits: requestKinds.map((kind) => waitOf(network, site, kind)),
    }));
}
