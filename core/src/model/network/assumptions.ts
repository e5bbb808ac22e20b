/** Says what the waits on the network assume, and what they leave out. */

import { type Message, message, tr } from '../../base/messages/message';
import { printWait } from '../../base/units/print';
import type { DistanceLevel } from './links';
import type { Network } from './network';
import { replicaReadOf } from './replica-reads';
import type { SiteShare } from './sites';
import { differsNoticeably, isServing, meanWaitsOf, writeWaitsByPdSite } from './waits';

const pdLeaderTexts = {
  known: tr('PD’s leader is in {sites}, as the files say.'),
  preferred: tr('PD’s leader is in {sites}, where the members have the highest leader_priority.'),
  beside: tr(
    'PD’s leader is taken to be in {sites}, beside the leaders of the Regions. Give a member there the highest leader_priority.',
  ),
  any: tr('Any PD member may be the leader, which gives out the timestamps.'),
};

const applicationTexts = {
  stated: tr('The application uses the TiDB in {sites}, as workload.zone says.'),
  beside: tr(
    'The application is taken to use the TiDB in {sites}, beside the leaders of the Regions. If it runs elsewhere, set workload.zone.',
  ),
  any: tr('The application is taken to use all TiDB servers. If it uses one site, set workload.zone.'),
};

const roundTripTexts: Readonly<Record<DistanceLevel, Message['template']>> = {
  region: {
    ...tr('A round trip between regions is assumed to take {time}. Set network.region or network.links.'),
    short: tr('A round trip between regions is assumed to take {time}.'),
  },
  zone: {
    ...tr('A round trip between zones is assumed to take {time}. Set network.zone or network.links.'),
    short: tr('A round trip between zones is assumed to take {time}.'),
  },
  host: tr('A round trip between two machines is assumed to take {time}. Set network.host.'),
};

const texts = {
  farPdLeader: tr('With PD’s leader in {site}, a write would wait {far} on the network, and not {near}.'),
  anyReplica: tr(
    '{mode} needs the label `zone` on TiDB. Without that label, a read goes to any replica, even a distant one.',
  ),
  onlyLeaders: tr(
    '{mode} has no effect, so reads go to the leaders. Each zone needs a TiDB and stores with the same label zone.',
  ),
  guessed: tr('The sites of these nodes are guessed from their subnets: {names}.'),
  unlocated: tr('These nodes have no known site, so each may be at any site: {names}.'),
  // Source of the look-ups: pingcap/tidb#55417.
  leftOut: tr(
    'The waits follow the placement rules of most of the data. They leave out tables with other rules, retries, lock conflicts, stale reads and TiFlash. They also leave out TiDB’s look-ups of Regions, which go to PD’s leader: a query with a cold cache can make thousands.',
  ),
};

/** A list names at most this many nodes. */
const namesMost = 4;

/** Returns the assumptions behind the waits. A cluster with one site has at most that of its round trip. */
export function networkAssumptionsOf(network: Network): Message[] {
  const { sites, pdLeader, application } = network;
  if (sites.all.length === 1) return assumedRoundTrips(network);
  return [
    ...assumedRoundTrips(network),
    message(applicationTexts[application.standing], { sites: namesOf(application.places) }),
    message(pdLeaderTexts[pdLeader.standing], { sites: namesOf(pdLeader.places) }),
    ...(['preferred', 'beside'].includes(pdLeader.standing) ? farPdLeader(network) : []),
    ...uncertainPlaces(network),
    message(texts.leftOut),
  ];
}

const namesOf = (places: readonly SiteShare[]) => places.map(({ site }) => site.name).join(', ');

/** Names each default round trip between sites. The one within a site is named only if there is no other site. */
export function assumedRoundTrips({ sites, links }: Network): Message[] {
  const distances = sites.all.length > 1 ? links.all() : sites.all.map((site) => links.distance(site, site));
  return (['region', 'zone', 'host'] as const).flatMap((level) => {
    const assumed = distances.find((distance) => distance.isAssumed && distance.level === level);
    return assumed ? message(roundTripTexts[level], { time: printWait(assumed.roundTripMs.mid) }) : [];
  });
}

/** Says what a write would wait if the farthest member led PD, if users would notice that. */
function farPdLeader(network: Network): Message[] {
  if (!isServing(network)) return [];
  const nearMs = meanWaitsOf(network).writeMs;
  const farthest = writeWaitsByPdSite(network).at(-1);
  if (farthest === undefined || !differsNoticeably(farthest.ms, nearMs)) return [];
  const args = { site: farthest.site.name, far: printWait(farthest.ms), near: printWait(nearMs) };
  return [message(texts.farPdLeader, args)];
}

/** Says where reads go, if the files ask for the closest replica and none of the application's servers finds it. */
export function closeReadsProblem(network: Network): Message[] {
  const [mode, actual] = [network.facts.replicaRead, replicaReadOf(network)];
  return mode === undefined || mode === actual || network.sites.all.length === 1
    ? []
    : [message(actual === 'leader' ? texts.onlyLeaders : texts.anyReplica, { mode })];
}

/** Names the nodes on a request's way whose site is a guess, or unknown. */
function uncertainPlaces({ facts, sites }: Network): Message[] {
  const nodes = facts.nodes.filter(({ role, isDown }) => !isDown && ['tidb', 'pd', 'tikv'].includes(role));
  const unlocated = nodes.filter((node) => sites.of(node).length > 1);
  const guessed = nodes.filter(
    (node) => sites.of(node).length < sites.of({ ...node, likelyDomains: node.domains }).length,
  );
  return (
    [
      [texts.guessed, guessed],
      [texts.unlocated, unlocated],
    ] as const
  ).flatMap(([template, some]) => {
    const names = [
      ...some.slice(0, namesMost).map(({ id }) => id),
      ...(some.length > namesMost ? ['…'] : []),
    ];
    return some.length > 0 ? message(template, { names: names.join(', ') }) : [];
  });
}
