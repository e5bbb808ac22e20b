/** Builds the picture of a cluster, which every tab, the saved pages and the SVG draw. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { type Language, message, render, tr, translate } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { distanceLabelsOf } from '../../input/cluster/distance-labels';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { diskLimitsOf } from '../../model/disks/account/limits';
import { hasBucket } from '../../model/results/bucket';
import type { Picture, PictureCity, PictureZone } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import { fillsOf } from './fills';
import { hardwareText, roleLines } from './hardware';
import { ignoredLevels } from './ignored';
import { groupOf, machineNamer } from './machines';
import { pictureNetworkOf } from './network';
import {
  applicationText,
  bucketRemark,
  cityRemark,
  distanceText,
  ignoredRemark,
  noRemark,
  zoneRemarks,
} from './remarks';

const messages = {
  unplaced: tr('Location unknown'),
  unscheduled: tr('Pods'),
  cluster: tr('Machines'),
  guessed: tr('The zones of {nodes} are guessed from their subnets.'),
  nodes: tr('{count} {name}'),
  unnamed: tr('The three zones are assumed, because the manifest names none.'),
};

/** The most instances and the most stores for which a picture names the machines. */
const [maxNamedInstances, maxNamedStores] = [64, 36];

/** The most stores that get thick bars. */
const maxRoomyStores = 12;

/** Returns the picture. Without a description, as for a template, it has only the machines and their places. */
export function pictureOf(
  topology: TopologyNode,
  described: Description | undefined,
  language: Language,
): Picture {
  const instances = instancesIn(topology);
  const storeCount = instances.filter(({ role }) => role === 'tikv').length;
  const isDense = instances.length > maxNamedInstances || storeCount > maxNamedStores;
  const guessedIds = new Set(described?.nodes.flatMap(({ id, likelyDomains }) => (likelyDomains ? id : [])));
  const guessed = [
    ...groupBy(
      instances.filter(({ id }) => guessedIds.has(id)),
      ({ role }) => role,
    ),
  ].map(([role, { length }]) => message(messages.nodes, { count: length, name: roleName(role) }));
  const nameOf = isDense ? undefined : machineNamer(topology, language);
  const describe = (machine: TopologyNode) =>
    nameOf
      ? { ...nameOf(machine), hardware: hardwareText(machine.instances, described, language) }
      : { name: '', isNamed: false, hardware: '' };
  const frames = framesOf(topology, described && distanceLabelsOf(described.source.cluster).region);
  const cityNames = frames.flatMap(({ node }) => node?.name ?? []);
  const allColumns = frames.flatMap(({ columns }) => columns);
  const network = described && pictureNetworkOf(allColumns, described, language, cityNames);
  const words = network && zoneRemarks(network.columns, described, language);
  const sites = frames.flatMap(({ node, columns }) => [node ?? [], columns].flat());
  const ignored = described ? ignoredLevels(sites, described, language) : new Map<string, string>();
  const zoneOf = (node: TopologyNode): PictureZone => ({
    node,
    name:
      node.kind === 'label' || node.kind === 'machine' ? node.name : translate(messages[node.kind], language),
    remark: ignored.has(node.level) ? ignoredRemark(language) : (words?.get(node)?.remark ?? noRemark),
    details: words?.get(node)?.details ?? [],
    isIgnored: ignored.has(node.level),
    sites: network?.columns.get(node)?.sites ?? [],
    hasApplication: network?.columns.get(node)?.hasApplication ?? false,
    waits: network?.columns.get(node)?.waits ?? [],
    group: groupOf(node, describe),
  });
  /** Returns the city that alone has such a zone. */
  const onlyCityWith = (isWanted: (zone: TopologyNode) => boolean | undefined) => {
    const [first, second] = frames.filter(({ node, columns }) => node && columns.some(isWanted));
    return second || cityNames.length < 2 ? undefined : first?.node;
  };
  const served = onlyCityWith((zone) => network?.columns.get(zone)?.hasApplication);
  const leading = onlyCityWith((zone) => words?.get(zone)?.leads);
  const remote = frames.findLast(({ node }) => node !== undefined && node !== (served ?? leading))?.node;
  const link = network?.cityLink;
  const cities = frames.map(({ node, columns }): PictureCity => {
    const isIgnored = node !== undefined && ignored.has(node.level);
    const remark = node ? cityRemark(node === served, node === leading, language) : '';
    return {
      node,
      isIgnored,
      remark: isIgnored ? ignoredRemark(language).text : remark,
      ...(link && node === remote && { distance: { link, text: distanceText(link, language) } }),
      zones: columns.map(zoneOf),
    };
  });
  const notes = [
    ...(guessed.length > 0 ? [message(messages.guessed, { nodes: listOf(guessed) })] : []),
    ...(described?.hasUnnamedZones ? [message(messages.unnamed)] : []),
  ];
  const hasTidb = instances.some(({ role }) => role === 'tidb');
  return {
    topology,
    cities,
    density: isDense ? 'many' : storeCount > maxRoomyStores ? 'compact' : 'roomy',
    roles: roleLines(instances, described, language),
    fills: described ? Object.fromEntries(fillsOf(described)) : {},
    diskLimit: described && diskLimitsOf(described).lowSpace,
    application:
      described && hasTidb && network?.links.length ? applicationText(described, language) : undefined,
    links: network?.links ?? [],
    waitsNote: network?.waitsNote ?? '',
    bucket: hasBucket(instances) ? bucketRemark(described, language) : undefined,
    warnings: [...ignored.values()],
    notes: [...notes.map((note) => render(note, language)), ...(network?.notes ?? [])],
  };
}

/** Returns the columns in their frames: the cities, then the zones without a city, and then all that has no zone. */
function framesOf(
  topology: TopologyNode,
  cityLabel: string | undefined,
): { node?: TopologyNode; columns: TopologyNode[] }[] {
  const cities = topology.children.filter(
    ({ level, children }) => (rankOf(level) === 0 || level === cityLabel) && children.some(isColumn),
  );
  const others = columnsOf({
    ...topology,
    children: topology.children.filter((node) => !cities.includes(node)),
  });
  return [
    ...cities.map((node) => ({ node, columns: columnsOf(node) })),
    { columns: others.filter(({ kind }) => kind === 'label') },
    { columns: others.filter(({ kind }) => kind !== 'label') },
  ].filter(({ columns }) => columns.length > 0);
}

function isColumn({ kind, level }: TopologyNode): boolean {
  return kind !== 'machine' && !isMachineLevel(level);
}

/** Returns the zones of a city or a cluster, and one more column for the machines and Pods that are in none. */
function columnsOf({ kind, children, instances }: TopologyNode): TopologyNode[] {
  const [zones, machines] = [
    children.filter(isColumn).sort(byName),
    children.filter((child) => !isColumn(child)),
  ];
  if (machines.length + instances.length === 0) return zones;
  const rest = { level: '', name: '', domains: [], children: machines, instances };
  return [...zones, { ...rest, kind: kind === 'cluster' ? kind : 'unplaced' }];
}

/** Orders zones by name, with z2 before z10, so that no column moves when an edit removes its first node. */
function byName(a: TopologyNode, b: TopologyNode): number {
  const keyOf = ({ name }: TopologyNode) =>
    name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(8, '0'));
  return keyOf(a) < keyOf(b) ? -1 : 1;
}
