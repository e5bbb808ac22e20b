/**
 * Decides who reaches whom while links are cut, and which requests fail. A request fails if one of its hops crosses a
 * cut. `survive`, `simulate` and the editor all ask this file. A *place* is a site, or the part of it on one side of a cut.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import { isKnownInZone } from './application';
import { centreOf, isInDr } from './centres';
import { type Cut, type CutPlaces, placesOf } from './cuts';
import { hopsOf, type Leg } from './hops';
import { dataAfterCuts, type ElectedData, type PdSeat, pdSeatsOf } from './leaders-after-cut';
import { type Network, withNodesDown } from './network';
import { possiblePdLeaders } from './pd-leader';
import type { PlacedData } from './placed-data';
import type { RegionPlace } from './region-places';
import { routesOf } from './routes';
import type { LocatedNode, Site } from './sites';

/** The shares of the requests by their kind. They add up to 1. */
export type RequestMix = Readonly<Record<'point' | 'read' | 'write', number>>;

export interface NetworkSituation {
  readonly cuts: readonly Cut[];
  /** The ids of the nodes that do not respond. */
  readonly silent: ReadonlySet<string>;
  /** The silent nodes that still run, on the far side of a partition. */
  readonly cutOff: ReadonlySet<string>;
  /** The ids of the TiDB servers with `enable-forwarding`. */
  readonly forwarding: ReadonlySet<string>;
  /** Returns the ids of the TiKV with `pd.enable-forwarding`. */
  readonly forwardingStores: () => ReadonlySet<string>;
  readonly mix: RequestMix;
  /** The id of the PD member that leads. Without it, any member may. */
  readonly pdLeader: string | undefined;
  /** Where PD puts each class of data. It is undefined if the files do not tell, and may be if no link is cut. */
  readonly data: PlacedData | undefined;
}

/** The TiDB servers that reach the same nodes. */
export interface RequestOrigin {
  readonly site: Site;
  readonly place: Site;
  readonly servers: readonly string[];
  readonly forwards: boolean;
  /** The number of servers. One that may be at several sites counts in part at each. */
  readonly weight: number;
  /** True if they have no way to PD's majority. */
  readonly isCutOff: boolean;
  /** True if the application sends its requests to them. */
  readonly isUsed: boolean;
}

/** What the servers of one origin lose. */
export interface LostReach {
  readonly lacksPd: boolean;
  /** The share of the Regions whose leader they do not reach. */
  readonly leaders: number;
  /** True if the leader of the schema's Region may be out of their reach. */
  readonly mayLackSchema: boolean;
  /** The share of the Regions that cannot commit, because DR auto-sync waits for a centre that their leader does not reach. */
  readonly commits: number;
}

export interface Reach extends ElectedData {
  readonly situation: NetworkSituation;
  /** The network without the silent nodes. */
  readonly network: Network;
  readonly places: CutPlaces;
  /** The members that can lead PD. The list is empty if PD has no majority. */
  readonly seats: readonly PdSeat[];
  /** Those of `seats` that count: the known leader if it can still lead, or else those of the highest priority. */
  readonly leading: readonly PdSeat[];
  /** True if PD's leader may lose its majority, so that another member is elected. */
  readonly mayElectPd: boolean;
  readonly origins: readonly RequestOrigin[];
  /** True if `workload.zone` is on the far side of a partition. */
  readonly isApplicationCutOff: boolean;
  /** Returns the share of the Regions whose writes wait until DR auto-sync has changed to `async`. */
  readonly pausedCommits: () => number;
  /** Returns the TiKV that run, but whose reports may not reach a leader of PD. */
  readonly unheardBy: (seat: PdSeat) => readonly LocatedNode[];
  readonly lossOf: (origin: RequestOrigin, seat: PdSeat) => LostReach;
  /**
   * Returns the share of the requests from these origins that fail, among those whose Region has a leader. The ends are
   * those of the best and the worst place of PD's leader and of the schema's Region, and the middle is the mean.
   */
  readonly failingAt: (origins: readonly RequestOrigin[], seats?: readonly PdSeat[]) => Interval;
  /** `failingAt` for the application. */
  readonly failing: Interval;
  /** The roles of the nodes of which no file says on which side they are. */
  readonly uncertainRoles: readonly LocatedNode['role'][];
  /** True if each of those nodes has a guessed site. */
  readonly isAllGuessed: boolean;
}

const all: Interval = { low: 1, mid: 1, high: 1 };

/** Returns who reaches whom. With `proven`, a node of unknown location reaches every other, so that a guess fails nothing. */
export function reachOf(
  whole: Network,
  situation: NetworkSituation,
  standing: 'likely' | 'proven' = 'likely',
): Reach {
  const { cuts, silent, mix } = situation;
  const network = silent.size === 0 ? whole : withNodesDown(whole, silent);
  const places = placesOf(network, cuts, standing);
  const { reaches } = places;
  const elected = dataAfterCuts(network, places, situation.data);
  const { regions, schema } = elected;
  const members = pdSeatsOf(network, places);
  const seats = members.filter(({ canLead }) => canLead);
  const pdFacts = { ...network.facts, pdLeader: situation.pdLeader };
  const leading = possiblePdLeaders(pdFacts, seats);
  const isApplicationCutOff = isStatedSiteCutOff(whole, situation);
  const origins = originsOf(whole, network, places, seats, situation, isApplicationCutOff);

  /** With `enable-forwarding`, a request goes through a follower that both ends reach. */
  const getsThrough = (
    { place, forwards }: Pick<RequestOrigin, 'place' | 'forwards'>,
    to: Site,
    followers: readonly Site[],
  ) => reaches(place, to) || (forwards && followers.some((via) => reaches(place, via) && reaches(via, to)));
  const reachesLeader = (origin: RequestOrigin, { leader, followers }: RegionPlace) =>
    getsThrough(origin, leader, origin.forwards ? followers.map(({ site }) => site) : []);
  const byLeader = [...groupBy(regions, ({ leader }) => leader)];
  /** The Regions whose leader an origin does not reach. Many sites have thousands of kinds of Region, and a cut hides few. */
  const unreachedBy = remembered((origin: RequestOrigin) =>
    byLeader.flatMap(([leader, led]) =>
      reaches(origin.place, leader) ? [] : led.filter((region) => !reachesLeader(origin, region)),
    ),
  );
  const memberPlaces = members.map(({ place }) => place);
  const lacksPd = (origin: RequestOrigin, seat: PdSeat) =>
    origin.isCutOff || !getsThrough(origin, seat.place, memberPlaces);
  /** A read that a follower cannot serve is tried again at the leader. Source: tikv/client-go, replica_selector.go. */
  const openShare = (origin: RequestOrigin, leg: Leg, region: RegionPlace) => {
    if (reachesLeader(origin, region)) return 1;
    const routes = routesOf(network, leg, { origin: origin.place, pdLeader: origin.place, region });
    return routes.filter((route) => route.every(({ from, to }) => reaches(from, to))).length / routes.length;
  };
  const stores = network.facts.nodes.filter(({ role, isDown }) => role === 'tikv' && !isDown);
  const unheardBy = remembered(({ place: to }: PdSeat) =>
    stores.filter((node) =>
      places
        .of(node)
        .some(
          (place) =>
            !reaches(place, to) &&
            !getsThrough({ place, forwards: situation.forwardingStores().has(node.id) }, to, memberPlaces),
        ),
    ),
  );
  const hearsDr = remembered((seat: PdSeat) =>
    stores.some((node) => isInDr(network, node) && !unheardBy(seat).includes(node)),
  );
  const commitOf = (region: RegionPlace, seat: PdSeat) =>
    canCommit(network, places, region) ? 'open' : hearsDr(seat) ? 'blocked' : 'paused';
  const shareOf = (isOne: (region: RegionPlace) => boolean) =>
    sum(regions.map((region) => (isOne(region) ? region.share : 0)));
  const legsByKind = new Map<keyof RequestMix, Leg[]>();
  const legsOf = (kind: keyof RequestMix) =>
    cached(legsByKind, kind, () => [...new Set(hopsOf(kind, network.facts.version).map(({ leg }) => leg))]);

  /** Returns the share of one kind of request that fails. */
  const failingOf = (origin: RequestOrigin, seat: PdSeat, kind: keyof RequestMix) => {
    const legs = legsOf(kind);
    if (origin.isCutOff || (legs.includes('timestamp') && lacksPd(origin, seat))) return 1;
    const openOf = (region: RegionPlace, leg: Leg) =>
      leg === 'majority' ? Number(commitOf(region, seat) !== 'blocked') : openShare(origin, leg, region);
    const servedOf = (region: RegionPlace) =>
      legs.reduce((open, leg) => (leg === 'timestamp' ? open : open * openOf(region, leg)), 1);
    const atRisk = network.facts.drAutoSync === undefined ? unreachedBy(origin) : regions;
    return sum(atRisk.map((region) => region.share * (1 - servedOf(region))));
  };

  // A TiDB that cannot load the schema within its lease refuses all writes, with error 8027.
  const schemaCases = [
    ...groupBy(schema.regions, (region) =>
      origins.map((origin) => reachesLeader(origin, region)).join(),
    ).values(),
  ].map((alike) => ({
    share: (1 - schema.offline) * sum(alike.map(({ share }) => share)),
    lacking: new Set(origins.filter((origin) => !reachesLeader(origin, alike[0]))),
  }));
  if (schema.offline > 0) schemaCases.push({ share: schema.offline, lacking: new Set(origins) });
  const failingAt = (some: readonly RequestOrigin[], among: readonly PdSeat[] = leading): Interval => {
    if (among.length === 0 || some.length === 0 || regions.length === 0) return all;
    const total = sum(some.map(({ weight }) => weight));
    const cases = [...groupBy(among, ({ place }) => place).values()].flatMap((alike) => {
      const [seat] = alike;
      const rows = some.map((origin) => ({
        origin,
        reads: mix.point * failingOf(origin, seat, 'point') + mix.read * failingOf(origin, seat, 'read'),
        writes: failingOf(origin, seat, 'write'),
      }));
      return schemaCases.map(({ share, lacking }) => ({
        chance: (alike.length / among.length) * share,
        share: sum(
          rows.map(
            ({ origin, reads, writes }) =>
              ((reads + mix.write * (lacking.has(origin) ? 1 : writes)) * origin.weight) / total,
          ),
        ),
      }));
    });
    const shares = cases.map(({ share }) => share);
    const mid = sum(cases.map(({ chance, share }) => chance * share));
    return { low: rounded(Math.min(...shares)), mid: rounded(mid), high: rounded(Math.max(...shares)) };
  };

  const uncertain = withSomeServer(network).filter((node) => !node.isDown && places.isUncertain(node));
  return {
    situation,
    network,
    places,
    ...elected,
    seats,
    leading,
    mayElectPd: seats.length > 0 && possiblePdLeaders(pdFacts, members).some(({ canLead }) => !canLead),
    origins,
    isApplicationCutOff,
    pausedCommits: once(() =>
      Math.max(0, ...leading.map((seat) => shareOf((region) => commitOf(region, seat) === 'paused'))),
    ),
    unheardBy,
    lossOf: (origin, seat) => ({
      lacksPd: lacksPd(origin, seat),
      leaders: rounded(shareOf((region) => !reachesLeader(origin, region))),
      mayLackSchema: schemaCases.some(({ lacking }) => lacking.has(origin)),
      commits: rounded(shareOf((region) => commitOf(region, seat) === 'blocked')),
    }),
    failingAt,
    failing: isApplicationCutOff ? all : failingAt(origins.filter(({ isUsed }) => isUsed)),
    uncertainRoles: (['tidb', 'pd', 'tikv'] as const).filter((one) =>
      uncertain.some(({ role }) => role === one),
    ),
    isAllGuessed: uncertain.every((node) => network.sites.of(node).length === 1),
  };
}

/** Sums of shares are not exact, but 0 and 1 must be. */
function rounded(share: number): number {
  return Math.round(share * 1e9) / 1e9;
}

/**
 * Under DR auto-sync, a commit needs a voter in the other centre. If the leader reaches none, writes pause until PD
 * changes to `async`. PD does that only if it misses the stores of the DR centre, and otherwise the writes stay blocked.
 */
function canCommit(network: Network, { reaches }: CutPlaces, { leader, followers }: RegionPlace): boolean {
  if (network.facts.drAutoSync === undefined) return true;
  const others = followers.flatMap(({ site, isVoter }) =>
    isVoter && centreOf(network, site) !== centreOf(network, leader) ? site : [],
  );
  return others.length === 0 || others.some((site) => reaches(leader, site));
}

/** Returns true if the nodes that are known to be in `workload.zone` are all on the far side of a partition, or down. */
function isStatedSiteCutOff(network: Network, { cutOff, silent }: NetworkSituation): boolean {
  const there = cutOff.size === 0 ? [] : network.facts.nodes.filter((node) => isKnownInZone(network, node));
  return there.some(({ id }) => cutOff.has(id)) && there.every(({ id, isDown }) => isDown || silent.has(id));
}

/** Returns the nodes. If the files have no TiDB, a server without a name and a location stands for the clients. */
function withSomeServer({ facts: { nodes } }: Network): readonly LocatedNode[] {
  return nodes.some(({ role }) => role === 'tidb')
    ? nodes
    : [...nodes, { id: '', role: 'tidb', isDown: false, labels: [], domains: new Map() }];
}

/** Groups the TiDB servers that run. Without `workload.zone`, the application leaves those that are cut off. */
function originsOf(
  whole: Network,
  network: Network,
  { of, reaches, siteOf }: CutPlaces,
  seats: readonly PdSeat[],
  { cutOff, forwarding }: NetworkSituation,
  isApplicationCutOff: boolean,
): RequestOrigin[] {
  const { application, facts } = network;
  const inUse = once(() => [...new Set(facts.nodes.flatMap((node) => (node.isDown ? [] : of(node))))]);
  const isIsolated = (place: Site) =>
    seats.length > 0 &&
    !seats.some((seat) => reaches(place, seat.place)) &&
    !seats.some((seat) => inUse().some((via) => reaches(place, via) && reaches(via, seat.place)));
  const located = withSomeServer(network)
    .filter(({ id, role, isDown }) => role === 'tidb' && (!isDown || cutOff.has(id)))
    .flatMap((node) => of(node).map((place, _, own) => ({ id: node.id, place, weight: 1 / own.length })));
  const keyOf = ({ id, place }: (typeof located)[number]) =>
    [place.name, place.part, forwarding.has(id), cutOff.has(id)].join();
  const origins = [...groupBy(located, keyOf).values()].map((alike) => {
    const [{ id, place }] = alike;
    return {
      site: siteOf(place),
      place,
      servers: alike.flatMap((one) => one.id || []),
      forwards: forwarding.has(id),
      weight: sum(alike.map(({ weight }) => weight)),
      isCutOff: cutOff.has(id) || isIsolated(place),
    };
  });
  const { places: usual, standing } = isApplicationCutOff ? whole.application : application;
  const isUsual = ({ site }: Pick<RequestOrigin, 'site'>) => usual.some((one) => one.site === site);
  const served = origins.filter(({ isCutOff }) => !isCutOff);
  const choices = [served.filter(isUsual), standing === 'stated' ? origins.filter(isUsual) : [], served];
  const used = choices.find(({ length }) => length > 0) ?? [];
  return origins.map((origin) => ({ ...origin, isUsed: used.includes(origin) }));
}

/** Returns true if requests may fail for another reason than that nodes are silent. */
export function isCutAffecting({ situation, isApplicationCutOff }: Reach): boolean {
  return situation.cuts.length > 0 || isApplicationCutOff;
}

/**
 * Returns `failed` if requests of the application fail for as long as the cuts last, in the worst case. Returns
 * `unknown` if the answer depends on a location that no file gives.
 */
export function reachStatus(reach: Reach): 'ok' | 'failed' | 'unknown' {
  const fails = ({ failing, offline }: Reach) => failing.high > 0 || offline > 0;
  if (reach.uncertainRoles.length === 0) return fails(reach) ? 'failed' : 'ok';
  return fails(provenReach(reach)) ? 'failed' : 'unknown';
}

/** Returns the same cuts as if each node of unknown location reached every other. */
export const provenReach = remembered(({ network, situation }: Reach) =>
  reachOf(network, situation, 'proven'),
);
