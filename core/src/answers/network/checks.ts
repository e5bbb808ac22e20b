/** Lists the conditions of `network`. The length of a wait is none of them. */

import { message, tr } from '../../base/messages/message';
import { printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { intendedLink } from '../../model/network/link-names';
import type { Network } from '../../model/network/network';
import {
  type Assumption,
  type Check,
  shownAssumption,
  type Trouble,
  trouble,
} from '../../model/results/verdict';
import { busyLinkCheck } from '../conditions/busy-link';
import { besideOverload } from '../conditions/used-servers';
import { serviceChecks } from '../simulate/outcome';

const messages = {
  notJudged: tr('Cannot tell whether service survives this loss'),
  notServing: tr('Cannot tell the waits: no request would be served'),
  tooFew: tr('The TiDB beside the leaders are too few to give every query the short wait'),
  region: [
    tr('A round trip between regions is assumed to take {time}.'),
    tr('Measure it with ping, and set `network.links`.'),
  ],
  zone: [
    tr('A round trip between zones is assumed to take {time}.'),
    tr('Measure it with ping, and set `network.links`.'),
  ],
  ignored: [
    tr(
      'The round trip between {one} and {other} is assumed to take {time}, because its entry in `network.links` is ignored.',
    ),
  ],
  host: [
    tr('A round trip between two machines is assumed to take {time}.'),
    tr('Measure it with ping, and set `network.host`.'),
  ],
};

/** Returns the judge's conditions on whether service continues without the domains `down`. */
export function downChecks(described: Description, down: readonly FailedDomain[]): Check[] {
  if (down.length === 0) return [];
  const notJudged: Check = { what: 'quorums', trouble: trouble('unknown', message(messages.notJudged)) };
  return serviceChecks(described, down) ?? [notJudged];
}

/** Returns the conditions that the waits can be told, and that no link is busy. */
export function linkChecks(described: Description, network: Network, serves: boolean): Check[] {
  const notServing = { ...trouble('unknown', message(messages.notServing)), weight: -1 };
  const waits: Check = {
    what: 'waits',
    trouble: serves ? tooFewServers(described, network) : notServing,
    rests: assumedRoundTrip(network),
  };
  const links = serves ? busyLinkCheck(described.demand, network) : undefined;
  return links ? [links, waits] : [waits];
}

/** Returns a warning if the waits take the application to use servers that cannot carry it. */
function tooFewServers(described: Description, network: Network): Trouble | undefined {
  return network === described.network && besideOverload(described)
    ? trouble('warning', message(messages.tooFew))
    : undefined;
}

/** Returns the longest assumed round trip, because that one carries most of the waits. */
function assumedRoundTrip(network: Network): Assumption[] {
  const { sites, links } = network;
  const distances = sites.all.length > 1 ? links.all() : sites.all.map((site) => links.distance(site, site));
  const [longest] = distances
    .filter(({ isAssumed }) => isAssumed)
    .sort((a, b) => b.roundTripMs.mid - a.roundTripMs.mid);
  if (longest === undefined) return [];
  // Whoever has given this round trip need not measure it again.
  const meant = links.unused
    .flatMap((unused) => (unused.entry.roundTrip && intendedLink(network, unused)) ?? [])
    .find(({ isAssumed, level }) => isAssumed && level === longest.level);
  const [one = '', other = ''] = meant?.between ?? [];
  const args = { one, other, time: printWait(longest.roundTripMs.mid) };
  const shown = shownAssumption('links:round-trip', messages[meant ? 'ignored' : longest.level], args);
  return [{ sources: [`network.${longest.level}`], shown }];
}
