/** Answers what each site waits for and what each link carries, also while some nodes are down. */

import { sum } from '../../base/collections/sum';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare, printWait } from '../../base/units/print';
import { replicaReadVariable } from '../../input/config/counted-variables';
import type { Description } from '../../model/description/describe';
import { asLikely, type FailedDomain } from '../../model/description/failures/failed-domain';
import { outrankedVariables } from '../../model/description/settings/outranked-variables';
import { closeReadsProblem, networkAssumptionsOf } from '../../model/network/assumptions';
import { hopsOf, type Leg, type RequestKind, roundsOf } from '../../model/network/hops';
import { linkName } from '../../model/network/links';
import { type Network, withNodesDown } from '../../model/network/network';
import { isServing, meanWaitsOf } from '../../model/network/waits';
import { partName } from '../../model/results/names';
import type { NetworkResult } from '../../model/results/network/network-result';
import { remarksFrom } from '../../model/results/statements/remark';
import { verdictOf } from '../../model/results/verdict';
import { linkTrafficOf } from '../../model/sizing/link-traffic';
import { besideOverload } from '../conditions/used-servers';
import { withOutageFirst } from '../judge/outage-first';
import { downChecks, linkChecks } from './checks';
import { lossResult, worstSiteLoss } from './site-loss';
import { listedSites, maxListedSites, siteWaitsOf } from './site-waits';

const messages = {
  waits: tr('A read waits {read} on the network, and a write {write}'),
  from: tr('From {site}, a read waits {read} on the network, and a write {write}'),
  without: tr('Without {failure}, a read waits {read} on the network, and a write {write}'),
  leaders: tr('The Regions’ leaders are in {sites}, so requests go there.'),
  leadersAnywhere: tr(
    'The Regions’ leaders are in {count} sites, so {share} of the round trips to them cross a link. The others stay within a site, and take {time}.',
  ),
  readHops: tr(
    'A read makes {total} round trips: on average {pd} to PD’s leader for a timestamp, and {tikv} to TiKV. The extra half round trip is the wait for TiDB’s previous batch of timestamps.',
  ),
  writeHops: tr(
    'A write makes {pd} round trips to PD’s leader and {tikv} to the Region’s leader. That leader makes {majority} more, to reach a majority of the replicas.',
  ),
  mean: tr(
    'The application is assumed to use the TiDB of {count} sites, so its waits are averaged over them. If it runs in one site, set `workload.zone`.',
  ),
  addServers: tr('Add TiDB there, and set `workload.zone` so that `size` counts them.'),
  notServing: tr('No waits are shown, because requests are not served in this state.'),
  oneSite: tr(
    'The files place all nodes in one site. To describe several, give the nodes labels such as `zone` or `region`.',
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
export function networkAnswer(described: Description, down: readonly FailedDomain[] = []): NetworkAnswer {
  const network = networkWithout(described, down);
  const ofService = downChecks(described, down);
  const serves = isServing(network) && ofService.every(({ trouble }) => trouble?.status !== 'failed');
  const listed = listedSites(network);
  const traffic = linkTrafficOf(described.demand, network);
  const headlines = serves ? waitHeadlines(network, down) : [];
  const [sentence] = headlines;
  const siteCount = network.sites.all.length;
  const answer: NetworkAnswer = {
    schema: 'regionwise/network/1',
    outcome: verdictOf([...ofService, ...linkChecks(described, network, serves)], headlines),
    cluster: described.name,
    path: described.path,
    down: down.map(({ path }) => path),
    siteCount,
    application: sentence
      ? {
          sites: network.application.places.map(({ site }) => site.name),
          ...meanWaitsOf(network),
          afterLoss: down.length === 0 ? lossResult(worstSiteLoss(described)) : null,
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
    statements: networkRemarks(described, network, serves),
    assumptions: [
      ...networkAssumptionsOf(serves ? network : described.network),
      ...described.commonAssumptions,
    ],
  };
  return withOutageFirst(answer, described);
}

/** Returns what the answer says besides its figures. */
function networkRemarks(described: Description, network: Network, serves: boolean) {
  const { nodes } = described;
  const overload = serves && network === described.network && besideOverload(described);
  const { sites, application } = network;
  const siteCount = sites.all.length;
  const { length: count } = application.places;
  const outranked = outrankedVariables(described).flatMap(({ name, sentence }) =>
    name === replicaReadVariable ? sentence : [],
  );
  // biome-ignore format: a table
  return remarksFrom([
    { id: 'not-serving', topic: 'waits', part: 'reason', rank: 'main', texts: [!serves && message(messages.notServing)] },
    { id: 'leaders', topic: 'leaders', part: 'reason', rank: 'main', texts: [serves && siteCount > 1 && leaderSentence(network)] },
    { id: 'read-hops', topic: 'waits:read', part: 'why', rank: 'main', texts: [serves && message(messages.readHops, roundTripsOf('read', network))] },
    { id: 'write-hops', topic: 'waits:write', part: 'why', rank: 'main', texts: [serves && message(messages.writeHops, roundTripsOf('write', network))] },
    { id: 'close-reads', topic: 'waits:replicas', part: 'also', rank: 'main', texts: serves ? closeReadsProblem(network) : [] },
    { id: 'outranked', topic: 'waits:mode', part: 'assumed', rank: 'main', texts: outranked },
    { id: 'few-servers', topic: 'load', part: 'todo', rank: 'vital', texts: [overload && paragraph([overload.sentence, message(messages.addServers)])] },
    { id: 'one-site', topic: 'zones', part: 'reason', rank: 'main', texts: [siteCount === 1 && message(messages.oneSite)] },
    { id: 'many-sites', topic: 'count:sites', part: 'also', rank: 'main', texts: [siteCount > maxListedSites && message(messages.tooMany, { count: siteCount, most: maxListedSites })] },
    { id: 'no-tidb', topic: 'tidb:unlisted', part: 'assumed', rank: 'main', texts: [nodes.every(({ role }) => role !== 'tidb') && message(messages.noTidb)] },
    { id: 'mean', topic: 'waits:mean', part: 'assumed', rank: 'main', texts: [serves && count > 1 && application.standing !== 'stated' && message(messages.mean, { count })] },
  ]);
}

/** Says where the leaders are. If they are spread, it gives what a reader needs to work out the mean round trip. */
function leaderSentence({ leaders, application, links }: Network): Message {
  const leading = leaders.filter(({ share }) => share > 0);
  const [first, , third] = leading;
  if (first === undefined || third === undefined)
    return message(messages.leaders, {
      sites: listOf(
        leading.map(({ site }) => site.name),
        'or',
      ),
    });
  const local = application.places.map(
    ({ site, share }) => share * (leading.find((one) => one.site === site)?.share ?? 0),
  );
  return message(messages.leadersAnywhere, {
    count: leading.length,
    share: printShare(1 - sum(local), 'rough'),
    time: printWait(links.distance(first.site, first.site).roundTripMs.mid),
  });
}

/** Counts the mean round trips of a request, by where they go. */
function roundTripsOf(kind: RequestKind, { facts }: Network) {
  const hops = hopsOf(kind, facts.version);
  const count = (wanted?: Leg) =>
    sum(hops.map(({ leg }) => (leg === (wanted ?? leg) ? roundsOf(leg).mid : 0)));
  const [total, pd, majority] = [count(), count('timestamp'), count('majority')];
  return { total: `${total}`, pd: `${pd}`, majority, tikv: total - pd - majority };
}

/** Returns the wordings of the application's waits, longest first. */
function waitHeadlines(network: Network, down: readonly FailedDomain[]): Message[] {
  const { readMs, writeMs } = meanWaitsOf(network);
  const args = { read: printWait(readMs), write: printWait(writeMs) };
  const [only, second] = network.application.places;
  const isOneOfSeveral = only !== undefined && second === undefined && network.sites.all.length > 1;
  const failure = (withLevel: boolean) => listOf(down.map(({ path }) => partName(path, { withLevel })));
  return [
    ...(down.length > 0
      ? [true, false].map((withLevel) => message(messages.without, { failure: failure(withLevel), ...args }))
      : []),
    ...(isOneOfSeveral ? [message(messages.from, { site: only.site.name, ...args })] : []),
    message(messages.waits, args),
  ];
}
