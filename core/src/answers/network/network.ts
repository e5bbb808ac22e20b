/** Answers what each site waits for and what each link carries, also while some nodes are down. */

import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { asLikely, type FailedDomain } from '../../model/description/failures/failed-domain';
import { networkAssumptionsOf } from '../../model/network/assumptions';
import { unusedEntryMessage } from '../../model/network/link-names';
import { linkName } from '../../model/network/links';
import { type Network, withNodesDown } from '../../model/network/network';
import { isServing, meanWaitsOf } from '../../model/network/waits';
import { partName } from '../../model/results/names';
import type { NetworkResult } from '../../model/results/network/network-result';
import { verdictOf } from '../../model/results/verdict';
import { linkTrafficOf } from '../../model/sizing/link-traffic';
import { withOutageFirst } from '../judge/outage-first';
import { downChecks, linkChecks } from './checks';
import { lossResult, worstSiteLoss } from './site-loss';
import { listedSites, maxListedSites, siteWaitsOf } from './site-waits';

const messages = {
  waits: tr('A read waits {read} on the network, and a write {write}'),
  from: tr('From {site}, a read waits {read} on the network, and a write {write}'),
  without: tr('Without {failure}, a read waits {read} on the network, and a write {write}'),
  oneSite: tr(
    'All nodes count as one site, so there are no links. Labels such as `zone` and `region` make sites.',
  ),
  noTidb: tr('The files list no TiDB, so these are the waits of a client that takes the same steps as TiDB.'),
  tooMany: tr(
    'The cluster has {count} sites. Only {most} are listed, and the places for the leaders are not compared.',
  ),
};

/** The answer without the places for the leaders, which need the edit `leaders`. */
export type NetworkAnswer = Omit<Unrendered<NetworkResult>, 'leaders' | 'advice'>;

/** Returns the network without these domains. A node whose zone is guessed from its subnet is in that zone. */
export function networkWithout({ network }: Description, down: readonly FailedDomain[]): Network {
  const ids = down.flatMap((domain) => asLikely(domain).nodes.map(({ id }) => id));
  return ids.length === 0 ? network : withNodesDown(network, new Set(ids));
}

/** Returns the answer for a cluster in which the domains `down` have failed, and nothing is repaired yet. */
export function networkAnswer(cluster: Description, down: readonly FailedDomain[] = []): NetworkAnswer {
  const network = networkWithout(cluster, down);
  const ofService = downChecks(cluster, down);
  const serves = isServing(network) && ofService.every(({ trouble }) => trouble?.status !== 'failed');
  const listed = listedSites(network);
  const traffic = linkTrafficOf(cluster.demand, network);
  const headlines = serves ? waitHeadlines(network, down) : [];
  const [sentence] = headlines;
  const siteCount = network.sites.all.length;
  const answer: NetworkAnswer = {
    schema: 'regionwise/network/1',
    outcome: verdictOf([...ofService, ...linkChecks(cluster, network, serves)], headlines),
    cluster: cluster.name,
    path: cluster.path,
    down: down.map(({ path }) => path),
    siteCount,
    application: sentence
      ? {
          sites: network.application.places.map(({ site }) => site.name),
          ...meanWaitsOf(network),
          afterLoss: down.length === 0 ? lossResult(worstSiteLoss(cluster)) : null,
          sentence,
        }
      : null,
    sites: serves ? siteWaitsOf(network) : [],
    links: traffic
      .filter(({ link }) => link.ends.every((end) => end.some((site) => listed.includes(site))))
      .map(({ link, bytesPerSecond: bytes, use }) => ({
        between: linkName(link),
        roundTripMs: link.roundTripMs.mid,
        assumed: link.isAssumed,
        bytesPerSecond: bytes && serves ? { low: bytes.low, mid: bytes.mid, high: bytes.high } : null,
        bandwidth: link.bandwidth ?? null,
        use: serves ? (use ?? null) : null,
      })),
    notes: [
      ...network.links.unused.map((unused) => unusedEntryMessage(network, unused)),
      ...(siteCount === 1 ? [message(messages.oneSite)] : []),
      ...(siteCount > maxListedSites
        ? [message(messages.tooMany, { count: siteCount, most: maxListedSites })]
        : []),
      ...(cluster.nodes.some(({ role }) => role === 'tidb') ? [] : [message(messages.noTidb)]),
    ],
    assumptions: [...networkAssumptionsOf(serves ? network : cluster.network), ...cluster.commonAssumptions],
  };
  return withOutageFirst(answer, cluster);
}

/** Returns the wordings of the application's waits, longest first. */
function waitHeadlines(network: Network, down: readonly FailedDomain[]): Message[] {
  const { readMs, writeMs } = meanWaitsOf(network);
  const args = { read: printWait(readMs), write: printWait(writeMs) };
  const [only, second] = network.application.places;
  const isOneOfSeveral = only !== undefined && second === undefined && network.sites.all.length > 1;
  const failure = listOf(down.map(({ path }) => partName(path)));
  return [
    ...(down.length > 0 ? [message(messages.without, { failure, ...args })] : []),
    ...(isOneOfSeveral ? [message(messages.from, { site: only.site.name, ...args })] : []),
    message(messages.waits, args),
  ];
}
