/** Puts the network model into a picture: the links, and for each column its leaders, its waits and the application. */

import { maxListedSites } from '../../answers/network/site-waits';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { formatIn, type Language, tr, trAs } from '../../base/messages/message';
import { printBandwidth, printShare, printWait } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import { type Distance, joins, type Link, linkName } from '../../model/network/links';
import { byName, isNamed, namesOf, nodesAt, type Site } from '../../model/network/sites';
import { isServing, meanWaitsOf } from '../../model/network/waits';
import type { Picture, PictureLine, PictureLink } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import { isBusyLink, linkTrafficOf } from '../../model/sizing/link-traffic';

const messages = {
  assumed: trAs('drawing', 'assumed'),
  use: tr('{share} used'),
  read: tr('read {time}'),
  write: tr('write {time}'),
  trips: tr('Round trip'),
  waits: tr('The times of reads and writes are mean waits on the network.'),
  tooMany: tr('The links of {count} sites are too many to draw.'),
};

/** The most sites that lines join. */
const maxJoinedSites = 4;

export interface ColumnNetwork {
  /** Its share of the Regions' leaders. It is undefined if a site has stores in this column and in another. */
  readonly leaderShare: number | undefined;
  readonly sites: readonly string[];
  readonly waits: readonly string[];
  readonly hasApplication: boolean;
}

export interface PictureNetwork extends Pick<Picture, 'lines' | 'linkTable' | 'notes' | 'waitsNote'> {
  readonly columns: ReadonlyMap<TopologyNode, ColumnNetwork>;
}

/** Returns what the picture with these columns says about the network. */
export function pictureNetworkOf(
  columns: readonly TopologyNode[],
  described: Description,
  language: Language,
): PictureNetwork {
  const format = formatIn(language);
  const { network } = described;
  const { sites, leaders, servers, application, facts } = network;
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
  const hasWaits = sites.all.length > 1 && isServing(network);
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
  const isTooLarge = sites.all.length > maxListedSites;
  return {
    columns: new Map(
      columns.flatMap((column, index) => (columnNetworks[index] ? [[column, columnNetworks[index]]] : [])),
    ),
    ...(isTooLarge ? { lines: [], linkTable: undefined } : linksOf(described, places, language)),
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

/** Returns lines if there are few sites, and each has columns of its own. Otherwise it returns the table. */
function linksOf(
  described: Description,
  columnsBySite: ReadonlyMap<Site, readonly number[]>,
  language: Language,
): Pick<Picture, 'lines' | 'linkTable'> {
  const format = formatIn(language);
  const { sites, links, facts } = described.network;
  const idsAt = remembered((site: Site) => nodesAt(facts.nodes, sites, site).map(({ id }) => id));
  const idsIn = (end: readonly Site[]) => end.flatMap((site) => idsAt(site));
  // The traffic costs time, and a picture shows it only as the use of a bandwidth.
  const traffic = links.all().some(({ bandwidth }) => bandwidth !== undefined)
    ? linkTrafficOf(described.demand)
    : [];
  const drawn = (link: Link, { roundTripMs, isAssumed }: Distance = link): PictureLink => {
    const use = traffic.find((one) => one.link === link)?.use;
    const load =
      use === undefined
        ? link.bandwidth && printBandwidth(link.bandwidth)
        : format(messages.use, { share: printShare(use, 'rough') });
    return {
      name: linkName(link),
      title: link.between.join(' – '),
      time: printWait(roundTripMs.mid).text,
      remarks: [...(isAssumed ? [format(messages.assumed)] : []), ...(load ? [load] : [])],
      isBusy: isBusyLink({ use }),
      cutBy: [linkName(link), ...coveringNames(link)],
      nodeIds: [idsIn(link.ends[0]), idsIn(link.ends[1])],
    };
  };
  const columnsOf = (some: readonly Site[]) => some.flatMap((site) => columnsBySite.get(site) ?? []);
  const taken = columnsOf(sites.all);
  const hasOwnColumns =
    new Set(taken).size === taken.length && sites.all.every((site) => columnsOf([site]).length > 0);
  if (sites.all.length === 1 || (sites.all.length <= maxJoinedSites && hasOwnColumns)) {
    const lines = links.all().map((link): PictureLine => {
      // The line joins the two columns of its ends that are nearest to each other.
      const [[left, right] = [0, 0]] = columnsOf(link.ends[0])
        .flatMap((one) =>
          columnsOf(link.ends[1]).map((other) => [Math.min(one, other), Math.max(one, other)] as const),
        )
        .sort((a, b) => a[1] - a[0] - (b[1] - b[0]));
      return { ...drawn(link), left, right, isShared: link.ends.some(({ length }) => length > 1) };
    });
    return { lines, linkTable: undefined };
  }
  const ordered = sites.all.toSorted((a, b) => (columnsOf([a])[0] ?? 0) - (columnsOf([b])[0] ?? 0));
  const widthOf = ({ ends }: Link) => ends[0].length * ends[1].length;
  const narrowestFirst = links.all().toSorted((a, b) => widthOf(a) - widthOf(b));
  const rows = ordered.map((site, index) => ({
    site: site.name,
    links: ordered.slice(0, index).flatMap((other) => {
      const link = narrowestFirst.find((one) => joins(one, site, other));
      return link ? drawn(link, links.distance(site, other)) : [];
    }),
  }));
  return { lines: [], linkTable: { title: format(messages.trips), rows } };
}
