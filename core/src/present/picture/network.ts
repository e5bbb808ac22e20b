/** Puts the network model into a picture: the links, and for each column its leaders, its waits and the application. */

import { maxListedSites } from '../../answers/network/site-waits';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import { printBandwidth, printShare, printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { type Distance, type Link, linkName } from '../../model/network/links';
import { byName, isNamed, namesOf, nodesAt, type Site } from '../../model/network/sites';
import { isServing, meanWaitsOf } from '../../model/network/waits';
import type { Picture, PictureLink } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import { isBusyLink, linkTrafficOf } from '../../model/sizing/link-traffic';

const messages = {
  assumed: trAs('drawing', 'assumed'),
  use: tr('{share} used'),
  read: tr('read {time}'),
  write: tr('write {time}'),
  waits: tr('The times of reads and writes are mean waits on the network.'),
  tooMany: tr('The links of {count} sites are too many to draw.'),
};

/** The most links that stand below the zones. The others are folded. */
const maxShownLinks = 3;

export interface ColumnNetwork {
  /** Its share of the Regions' leaders. It is undefined if a site has stores in this column and in another. */
  readonly leaderShare: number | undefined;
  readonly sites: readonly string[];
  readonly waits: readonly string[];
  readonly hasApplication: boolean;
}

export interface PictureNetwork extends Pick<Picture, 'links' | 'notes' | 'waitsNote'> {
  readonly columns: ReadonlyMap<TopologyNode, ColumnNetwork>;
  /** The link between the cities, if there are two and all their zones are equally far apart. */
  readonly cityLink: PictureLink | undefined;
}

/** Returns true for a distance that is stated or long. An assumed millisecond between zones is no news. */
function isNews({ isAssumed, level }: Distance): boolean {
  return !isAssumed || level === 'region';
}

/** Returns what the picture with these columns and the cities with these names says about the network. */
export function pictureNetworkOf(
  columns: readonly TopologyNode[],
  described: Description,
  language: Language,
  cityNames: readonly string[] = [],
): PictureNetwork {
  const format = formatIn(language);
  const { network } = described;
  const { sites, links, leaders, servers, application, facts } = network;
  const nodeById = new Map(facts.nodes.map((node) => [node.id, node]));
  const nodesByColumn = columns.map((column) =>
    instancesIn(column).flatMap(({ id }) => nodeById.get(id) ?? []),
  );
  /** Returns the indexes of the labelled columns with a node that can only be at this site. */
  const columnsAt = (site: Site, role?: string) =>
    nodesByColumn.flatMap((nodes, index) =>
      columns[index]?.kind === 'label' &&
      nodes.some((node) => node.role === (role ?? node.role) && sites.of(node).every((own) => own === site))
        ? index
        : [],
    );
  const places = new Map(sites.all.map((site) => [site, columnsAt(site)]));
  const storeColumns = leaders.map(({ site }) => columnsAt(site, 'tikv'));
  const isTooLarge = sites.all.length > maxListedSites;
  const isAnyNews = (isTooLarge ? sites.all.slice(0, 1) : sites.all).some((one) =>
    sites.all.some((other) => one !== other && isNews(links.distance(one, other))),
  );
  const hasWaits = isAnyNews && isServing(network);
  const homeBySite = new Map(
    sites.all.map((site) => [site, columnsAt(site, 'tidb')[0] ?? places.get(site)?.[0]]),
  );
  const homes = hasWaits ? servers.map(({ site }) => homeBySite.get(site)) : [];
  const columnNetworks = nodesByColumn.map((nodes, index): ColumnNetwork => {
    const origins = servers.filter((_, at) => homes[at] === index);
    return {
      leaderShare: storeColumns.every(({ length }) => length === 1)
        ? sum(leaders.map(({ share }, at) => (storeColumns[at]?.[0] === index ? share : 0)))
        : undefined,
      sites: sites.all.flatMap((site) => (homeBySite.get(site) === index ? site.name : [])),
      waits: origins.flatMap(({ site }) => {
        const { readMs, writeMs } = meanWaitsOf(network, [{ site, share: 1 }]);
        return [
          ...(origins.length > 1 ? [site.name] : []),
          format(messages.read, { time: printWait(readMs) }),
          format(messages.write, { time: printWait(writeMs) }),
        ];
      }),
      hasApplication: nodes.some(
        (node) =>
          node.role === 'tidb' &&
          !node.isDown &&
          application.places.some(({ site }) => sites.of(node).includes(site)),
      ),
    };
  });
  return {
    columns: new Map(
      columns.flatMap((column, index) => (columnNetworks[index] ? [[column, columnNetworks[index]]] : [])),
    ),
    ...(isTooLarge ? { links: [], cityLink: undefined } : linksOf(described, cityNames, language)),
    waitsNote: hasWaits ? format(messages.waits) : '',
    notes: isTooLarge ? [format(messages.tooMany, { count: sites.all.length })] : [],
  };
}

/** Returns the names of the links whose ends contain those of this one. */
function coveringNames({ ends }: Link): string[] {
  const [ones = [], others = []] = ends.map((end) =>
    end.flatMap(namesOf).filter((name) => end.every((site) => isNamed(site, name))),
  );
  return ones.flatMap((one) =>
    others.map((other) => linkName({ between: byName(one, other) < 0 ? [one, other] : [other, one] })),
  );
}

/** Returns the link between exactly two cities, if it has the distance of all their zones. */
function cityLinkOf({ network: { sites, links } }: Description, names: readonly string[]): Link | undefined {
  const [one, other, third] = names.map((name) => ({
    name,
    sites: sites.all.filter((site) => isNamed(site, name)),
  }));
  if (!one?.sites.length || !other?.sites.length || third) return undefined;
  const link = links.between(one, other);
  const isEven = one.sites.every((from) =>
    other.sites.every((to) => links.distance(from, to).roundTripMs.mid === link?.roundTripMs.mid),
  );
  return isEven ? link : undefined;
}

function linksOf(
  described: Description,
  cityNames: readonly string[],
  language: Language,
): Pick<PictureNetwork, 'links' | 'cityLink'> {
  const format = formatIn(language);
  const { sites, links, facts } = described.network;
  const idsAt = remembered((site: Site) => nodesAt(facts.nodes, sites, site).map(({ id }) => id));
  const idsIn = (end: readonly Site[]) => end.flatMap((site) => idsAt(site));
  // The traffic costs time, and a picture shows it only as the use of a bandwidth.
  const traffic = links.all().some(({ bandwidth }) => bandwidth !== undefined)
    ? linkTrafficOf(described.demand)
    : [];
  const useOf = (link: Link) => traffic.find((one) => linkName(one.link) === linkName(link))?.use;
  const between = cityLinkOf(described, cityNames);
  const cityName = between && linkName(between);
  const listed = links.all();
  const all = between && !listed.some((link) => linkName(link) === cityName) ? [between, ...listed] : listed;
  const isBusy = (link: Link) => isBusyLink({ use: useOf(link) });
  // The line of the remote city tells the distance of its zones.
  const isTold = (link: Link) => cityName !== undefined && coveringNames(link).includes(cityName);
  const shown = all
    .filter((link) => link.bandwidth !== undefined || (isNews(link) && !isTold(link)))
    .sort((a, b) => Number(isBusy(b)) - Number(isBusy(a)) || b.roundTripMs.mid - a.roundTripMs.mid)
    .slice(0, maxShownLinks);
  const drawn = all.map((link): PictureLink => {
    const { roundTripMs, isAssumed } = link;
    const use = useOf(link);
    const load =
      use === undefined
        ? link.bandwidth && printBandwidth(link.bandwidth)
        : format(messages.use, { share: printShare(use, 'rough') });
    return {
      name: linkName(link),
      title: link.between.join(' – '),
      time: printWait(roundTripMs.mid).text,
      remarks: [...(isAssumed ? [format(messages.assumed)] : []), ...(load ? [load] : [])],
      isBusy: isBusy(link),
      isShown: shown.includes(link),
      cutBy: [linkName(link), ...coveringNames(link)],
      nodeIds: [idsIn(link.ends[0]), idsIn(link.ends[1])],
    };
  });
  // A link with a bandwidth has more to say than fits a city's line.
  return { links: drawn, cityLink: drawn.find(({ name, isShown }) => name === cityName && !isShown) };
}
