/** Lists the edits that an editor offers for a cluster as a whole. */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, tr } from '../../../base/messages/message';
import { isZoneLevel, levelNamed } from '../../../input/cluster/level-names';
import { isStandIn } from '../../../input/cluster/stand-ins';
import { voterCount } from '../../../model/description/classes';
import { type Description, describeCluster } from '../../../model/description/describe';
import { domainOf } from '../../../model/description/nodes';
import type { Component } from '../../../model/results/resource';
import { componentNames, instancesOf } from '../../../model/sizing/components';
import type { OpenedCluster, Proposal } from '../../../workspace/proposal/proposal';
import { type LayoutName, layoutNames } from '../../new/named-layouts';
import { settlingEdits } from '../caveats';
import { editTitle, parseEdit } from '../cluster-edit';
import { leaderPlacesOf } from '../leader-rules';
import { columnLevelOf, locationOf, machinesOf, newDomainName, placeLevelsOf, storesOf } from '../locations';
import { kindRefusal } from '../reshape';

const titles = {
  racks: tr('Divide each zone into {count} racks'),
  racksAlone: tr('Divide the machines into {count} racks'),
  stores: tr('Run {count} TiKV on each machine'),
  addEvenly: tr('Add {count} TiKV machines evenly'),
  addPair: tr('Add 2 {name}'),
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
  /** False for a manifest, whose Pods cannot be edited one by one. */
  readonly hasMachines: boolean;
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
  const level = columnLevelOf(described) ?? '';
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
    // TiDB's documentation asks for two of each in production. TiFlash is sized from its data instead.
    ...components.flatMap((component) =>
      has(component) || component === 'tiflash' || (cluster.kubernetes && component === 'tiproxy')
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
    hasMachines: cluster.kubernetes === undefined,
    layout: leaderPlacesOf(opened).far ? 'two-cities' : evenLayoutOf(described),
    layouts: layoutNames.filter((name) => takes(opened, `layout ${name}`)),
    replicas: voterCount(described.classes[0]?.rules ?? []),
    zones,
    addZone:
      zones.length > 0 && isZoneLevel(level)
        ? `add ${Math.ceil(machines.length / zones.length)} tikv ${level}=${newDomainName(described, level)}`
        : undefined,
    components: components.filter(has),
    others: others.filter(({ edit }) => takes(opened, edit)),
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

/** Returns true if a text is an edit of a kind that the cluster takes. */
export function takes(opened: OpenedCluster, text: string): boolean {
  const edit = parseEdit(text);
  return edit.ok && kindRefusal(opened, edit.result) === undefined;
}

/**
 * Returns the addresses of the machines whose zone today's files do not state. Such a machine may be in any zone already,
 * so another zone for it is a correction (`place`), and no reason to replace it (`move`).
 */
export function machinesToPlace({ cluster, plan, today }: Proposal): Set<string> {
  const described = describeCluster(cluster, plan);
  const level = columnLevelOf(described) ?? 'zone';
  const addresses = new Set(
    described.nodes.flatMap(({ machineName }) => (isStandIn(machineName) ? [] : machineName)),
  );
  for (const node of describeCluster(today.cluster, today.plan).nodes)
    if (domainOf(node, level) !== undefined) addresses.delete(node.machineName);
  return addresses;
}

/** Returns the edits that the caveats of a proposal recommend next, such as a PD for its new zone. */
export function nextChoices(proposal: Proposal): EditChoice[] {
  return settlingEdits(proposal).flatMap((edit) => {
    const parsed = parseEdit(edit);
    return parsed.ok ? { edit, title: editTitle(parsed.result) } : [];
  });
}
