/** Builds the architecture picture of a cluster, which every tab, the saved pages and the SVG draw. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { type Language, message, render, tr, translate } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { distanceLabelsOf } from '../../input/cluster/distance-labels';
import { isMachineLevel, rankOf } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { hasBucket } from '../../model/results/bucket';
import type { Picture, PictureCity } from '../../model/results/picture/picture';
import { instancesIn, type TopologyNode } from '../../model/results/picture/topology';
import { ignoredLevels } from './ignored';
import { groupOf, inRow, machineNamer, machinesIn } from './machines';
import { pictureNetworkOf } from './network';
import { applicationText, bucketRemark, zoneRemarks } from './remarks';
import { rowsOf } from './rows';

const messages = {
  unplaced: tr('Location unknown'),
  unscheduled: tr('Pods'),
  cluster: tr('Machines'),
  guessed: tr('The zones of {nodes} are guessed from their subnets.'),
  nodes: tr('{count} {name}'),
  unnamed: tr('The three zones are assumed, because the manifest names none.'),
};

/** The most instances for which a picture names the machines. */
const maxNamedInstances = 64;

/** Returns the picture. Without a description, as for a template, it has only the machines and their places. */
export function pictureOf(
  topology: TopologyNode,
  described: Description | undefined,
  language: Language,
): Picture {
  const instances = instancesIn(topology);
  const isDense = instances.length > maxNamedInstances;
  const guessedIds = new Set(described?.nodes.flatMap(({ id, likelyDomains }) => (likelyDomains ? id : [])));
  const guessed = [
    ...groupBy(
      instances.filter(({ id }) => guessedIds.has(id)),
      ({ role }) => role,
    ),
  ].map(([role, { length }]) => message(messages.nodes, { count: length, name: roleName(role) }));
  const nameOf = isDense ? () => '' : machineNamer(topology, language);
  const frames = framesOf(topology, described && distanceLabelsOf(described.source.cluster).region).map(
    ({ node, columns }) => ({
      node,
      groups: columns.map((column) => groupOf(column, nameOf)),
    }),
  );
  const allGroups = frames.flatMap(({ groups }) => groups);
  const rows = rowsOf(allGroups.flatMap(machinesIn), described, language);
  const columns = allGroups.map(({ node }) => node);
  const network = described && pictureNetworkOf(columns, described, language);
  const remarks = network && zoneRemarks(network.columns, described, language);
  const sites = frames.flatMap(({ node, groups }) => [node ?? [], groups.map((group) => group.node)].flat());
  const ignored = described ? ignoredLevels(sites, described, language) : new Map<string, string>();
  const cities = frames.map(({ node: city, groups }): PictureCity => {
    return {
      node: city,
      isIgnored: city !== undefined && ignored.has(city.level),
      zones: groups.map((group) => {
        const { node } = group;
        return {
          node,
          name:
            node.kind === 'label' || node.kind === 'machine'
              ? node.name
              : translate(messages[node.kind], language),
          ...(remarks?.get(node) ?? { remarks: [] }),
          isIgnored: ignored.has(node.level),
          sites: network?.columns.get(node)?.sites ?? [],
          hasApplication: network?.columns.get(node)?.hasApplication ?? false,
          waits: network?.columns.get(node)?.waits ?? [],
          cells: isDense ? [group] : rows.map(({ key }) => inRow(group, key)),
        };
      }),
    };
  });
  const notes = [
    ...(guessed.length > 0 ? [message(messages.guessed, { nodes: listOf(guessed) })] : []),
    ...(described?.hasUnnamedZones ? [message(messages.unnamed)] : []),
  ];
  const hasTidb = instances.some(({ role }) => role === 'tidb');
  return {
    topology,
    rows,
    cities,
    isDense,
    application: described && hasTidb ? applicationText(described, language) : undefined,
    lines: network?.lines ?? [],
    linkTable: network?.linkTable,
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
