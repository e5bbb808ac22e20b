/** Lists the edits that an editor offers for a cluster: in the tab *Design*, and at a line of the topology. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Instance } from '../../input/cluster/cluster';
import { isZoneLevel, levelNamed } from '../../input/cluster/level-names';
import { domainNameOfProcess } from '../../input/cluster/location';
import { voterCount } from '../../model/description/classes';
import { type Description, describeCluster } from '../../model/description/describe';
import type { Component } from '../../model/results/resource';
import { componentNames, componentOf, instancesOf, machineOf } from '../../model/sizing/components';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import { type LayoutName, layoutNames, namedLayouts } from '../new/named-layouts';
import { parseEdit } from './cluster-edit';
import { leaderPlacesOf } from './leader-rules';
import { locationOf, machinesOf, newDomainName, placeLevelsOf, storesOf, zoneLevelOf } from './locations';
import { kindRefusal } from './reshape';

const titles = {
  racks: tr('Divide each zone into {count} racks'),
  racksAlone: tr('Divide the machines into {count} racks'),
  stores: tr('Run {count} TiKV on each machine'),
  replicas: tr('Keep {count} replicas'),
  layout: tr('Change the layout: {name}'),
  leaders: tr('Keep the leaders in {zone}'),
  moveMachine: tr('Move this machine to {zone}'),
  moveNode: tr('Move this {name} to {zone}'),
  addLike: tr('Add a {name} in {zone}'),
  add: tr('Add a {name}'),
  addEvenly: tr('Add {count} TiKV evenly'),
  addPair: tr('Add 2 {name}'),
  removeMachine: tr('Remove this machine'),
  removeNode: tr('Remove this {name}'),
};

/** An edit as text, with the words that offer it. */
export interface EditChoice {
  readonly edit: string;
  readonly title: Message;
}

export interface ZoneChoice {
  readonly name: string;
  /** The zone as an edit names it, such as `zone=z1`. */
  readonly place: string;
}

export interface ReshapeChoices {
  /** The layout that the cluster has, if it is one of them. */
  readonly layout: LayoutName | undefined;
  readonly layouts: readonly LayoutName[];
  readonly replicas: number;
  readonly zones: readonly ZoneChoice[];
  /** The edit that adds a zone with as many TiKV as the others have. Undefined if no zone can be added. */
  readonly addZone: string | undefined;
  /** The components of which one more can be added. */
  readonly components: readonly Component[];
  /** The edits for the cluster as a whole. */
  readonly others: readonly EditChoice[];
}

/** Returns the choices for a cluster. They are of the kinds that it takes, but have not been tried. */
export function reshapeChoices(opened: OpenedCluster): ReshapeChoices {
  const { cluster, plan } = opened;
  const described = describeCluster(cluster, plan);
  const fits = (text: string) => {
    const edit = parseEdit(text);
    return edit.ok && kindRefusal(opened, edit.result) === undefined;
  };
  const level = zoneLevelOf(described) ?? '';
  const names = described.nodes.flatMap((node) => locationOf(node, [level])[level] ?? []);
  const zones = [...groupBy(cluster.kubernetes ? [] : names, (name) => name.toLowerCase()).values()].map(
    ([name]) => ({
      name,
      place: `${level}=${name}`,
    }),
  );
  const machines = machinesOf(storesOf(described));
  const perMachine = Math.max(1, ...machines.map(({ length }) => length));
  const has = (component: Component) => instancesOf(cluster, component).length > 0;
  const tiflash: Component[] = has('tiflash-write') ? ['tiflash-write', 'tiflash-compute'] : ['tiflash'];
  const components: Component[] = ['tikv', 'tidb', 'pd', ...tiflash, 'tiproxy', 'ticdc'];
  const others = [
    ...(zones.length > 1
      ? [{ edit: `add ${zones.length} tikv`, title: message(titles.addEvenly, { count: zones.length }) }]
      : []),
    // TiDB's documentation asks for two of each in production.
    ...components.flatMap((component) =>
      has(component) || (cluster.kubernetes && component === 'tiproxy')
        ? []
        : { edit: `add 2 ${component}`, title: message(titles.addPair, { name: componentNames[component] }) },
    ),
    ...(levelNamed(described.levels, 'rack') ? [] : zones.length > 0 ? [2, 3] : [3]).map((count) => ({
      edit: `racks ${count}`,
      title: message(zones.length > 0 ? titles.racks : titles.racksAlone, { count }),
    })),
    ...[1, 2, 3].flatMap((count) =>
      count === perMachine
        ? []
        : { edit: `stores-per-machine ${count}`, title: message(titles.stores, { count }) },
    ),
  ];
  return {
    layout: leaderPlacesOf(opened).far ? 'two-cities' : evenLayoutOf(described),
    layouts: layoutNames.filter((name) => fits(`layout ${name}`)),
    replicas: voterCount(described.classes[0]?.rules ?? []),
    zones,
    addZone:
      zones.length > 0 && isZoneLevel(level)
        ? `add ${Math.ceil(machines.length / zones.length)} tikv ${level}=${newDomainName(described, level)}`
        : undefined,
    components: components.filter(has),
    others: others.filter(({ edit }) => fits(edit)),
  };
}

function evenLayoutOf(described: Description): LayoutName | undefined {
  const countOf = (name: string) => {
    const level = levelNamed(placeLevelsOf(described), name) ?? '';
    return new Set(
      storesOf(described).flatMap((store) => locationOf(store, [level])[level]?.toLowerCase() ?? []),
    ).size;
  };
  if (countOf('region') === 3) return 'three-regions';
  return countOf('region') <= 1 && countOf('zone') === 3 ? 'three-zones' : undefined;
}

/** A menu offers moves to at most this many zones. */
const maxZones = 5;

/** Returns the edits that fit the line of a topology at which `isHere` finds a place. */
export function editsAt(opened: OpenedCluster, isHere: (place: Place) => boolean): EditChoice[] {
  const { cluster } = opened;
  const { maxReplicas, isolationLevel, locationLabels } = cluster.replication;
  const isAt = (...places: readonly (Place | undefined)[]) => places.some((place) => place && isHere(place));
  const section = cluster.sections.find(({ key }) => isHere(key));
  const instance = cluster.instances.find(({ place }) => cluster.kubernetes === undefined && isHere(place));
  const isAtReplicas = isAt(maxReplicas.at, isolationLevel.at);
  const isAtLevels = isAt(locationLabels.at, isolationLevel.at);
  const role = (instance ?? section)?.role;
  if (role === undefined && !isAtReplicas && !isAtLevels) return [];
  const { layout, layouts, replicas, others } = reshapeChoices(opened);
  const isAtStores = section?.role === 'tikv';
  const component = section && componentOf(section);
  return [
    ...(instance ? instanceEdits(opened, instance) : []),
    ...(component && instancesOf(cluster, component).length > 0
      ? [{ edit: `add 1 ${component}`, title: message(titles.add, { name: componentNames[component] }) }]
      : []),
    ...(isAtReplicas || isAtStores ? [3, 5] : []).flatMap((count) =>
      count === replicas ? [] : { edit: `replicas ${count}`, title: message(titles.replicas, { count }) },
    ),
    ...others.filter(({ edit }) =>
      edit.startsWith('add') ? isAtStores : role === 'tikv' || (isAtLevels && edit.startsWith('racks')),
    ),
    ...(isAtLevels || isAtStores ? layouts : []).flatMap((name) =>
      name === layout
        ? []
        : {
            edit: `layout ${name}`,
            title: message(titles.layout, { name: message(namedLayouts[name].title) }),
          },
    ),
  ];
}

function instanceEdits(opened: OpenedCluster, instance: Instance): EditChoice[] {
  const { cluster, plan } = opened;
  const described = describeCluster(cluster, plan);
  const component = componentOf(instance);
  const node = described.nodes.find(({ id }) => id === instance.id);
  if (component === undefined || node === undefined) return [];
  const level = zoneLevelOf(described) ?? '';
  const { zones } = reshapeChoices(opened);
  const zone = zones.find(
    ({ name }) => name.toLowerCase() === locationOf(node, [level])[level]?.toLowerCase(),
  );
  const name = componentNames[component];
  // On a shared machine, an edit is about this process alone, if a failure domain can name it.
  const isAlone =
    !['tikv', 'tiflash', 'pd', 'tidb', 'tiproxy'].includes(instance.role) ||
    cluster.instances.every((other) => other === instance || machineOf(other) !== machineOf(instance));
  const domain = isAlone ? `machine=${machineOf(instance)}` : domainNameOfProcess(instance.role, instance.id);
  const canLead =
    zone &&
    zones.length > 1 &&
    instance.role === 'tikv' &&
    leaderPlacesOf(opened).leader?.value !== zone.name;
  return [
    ...zones
      .filter((other) => other !== zone)
      .slice(0, maxZones)
      .map((other) => ({
        edit: `move ${domain} ${other.place}`,
        title: message(isAlone ? titles.moveMachine : titles.moveNode, { name, zone: other.name }),
      })),
    {
      edit: `add 1 ${component} ${zone?.place ?? ''}`.trim(),
      title: message(zone ? titles.addLike : titles.add, { name, zone: zone?.name ?? '' }),
    },
    {
      edit: `remove ${domain}`,
      title: message(isAlone ? titles.removeMachine : titles.removeNode, { name }),
    },
    ...(canLead
      ? [{ edit: `leaders ${zone.place}`, title: message(titles.leaders, { zone: zone.name }) }]
      : []),
  ];
}
