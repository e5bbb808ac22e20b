/** This module lists the parts of a cluster that can fail, each once and with a readable name. */
import {
  formatIn,
  groupBy,
  type Language,
  type Role,
  sanitizeLine,
  type Template,
  tr,
  trAs,
  translate,
} from '#core/base';
import { type Cluster, clusterId, isMachineLevel } from '#core/input';
import {
  bucketPath,
  type DomainChoice,
  hasBucket,
  levelName,
  listDomains,
  type Node,
  nodesOf,
  partName,
} from '#core/model';
import type { FailurePart } from '../../protocol/failure-menu';
import { roleName } from '../../report/role-names';

/** The roles that are counted in the description of a part, in display order. */
const shownRoles: readonly Role[] = [
  'tikv',
  'tiflash',
  'pd',
  'tidb',
  'tiproxy',
  'ticdc',
  'monitoring',
  'alertmanager',
];

/** The levels of `listDomains` whose domains are single processes. */
const processLevels = ['store', 'pd', 'tidb', 'tiflash', 'tiproxy'];

/**
 * For each known location label, the word before a domain's name and the heading of its group. Other labels use their
 * key.
 */
const places: ReadonlyMap<string, readonly [one: Template, all: Template]> = new Map([
  ['region', [trAs('before its name', 'Region'), trAs('cloud', 'Regions')]],
  ['zone', [trAs('before its name', 'Zone'), tr('Zones')]],
  ['az', [trAs('before its name', 'Zone'), tr('Zones')]],
  ['dc', [trAs('before its name', 'Data centre'), tr('Data centres')]],
  ['room', [trAs('before its name', 'Room'), tr('Rooms')]],
  ['rack', [trAs('before its name', 'Rack'), tr('Racks')]],
  ['host', [trAs('before its name', 'Host'), tr('Hosts')]],
]);

const groups = {
  machines: tr('Machines'),
  pods: trAs('each', 'Pods'),
  processes: tr('Processes on shared machines'),
};

const reallyDown = tr('down in the real cluster');

const bucket = { group: tr('Object storage'), detail: tr('TiFlash’s bucket') };

type Named = Pick<FailurePart, 'label' | 'group'> & {
  readonly domain: DomainChoice;
  /** The enclosing failure domains of a machine, such as its zone. */
  readonly within?: string | undefined;
};

/** Returns all failure domains of a cluster. One machine may appear as a host, as a machine and as a store. */
export function domainsIn(cluster: Cluster): DomainChoice[] {
  return listDomains({ nodes: nodesOf(cluster), levels: cluster.replication.locationLabels.value });
}

/** Returns the number of nodes of each role, such as `3 TiKV` and `1 PD`. */
export function roleCounts(nodes: readonly Node[]): string[] {
  return shownRoles.flatMap((role) => {
    const count = nodes.filter((node) => node.role === role).length;
    return count === 0 ? [] : [`${count} ${roleName(role)}`];
  });
}

/** Returns the parts that can fail: locations, then machines or Pods, then processes that share a machine, then S3. */
export function failureParts(clusters: readonly Cluster[], language: Language): FailurePart[] {
  return clusters.flatMap((cluster) => {
    const domains = domainsIn(cluster).filter(({ nodes }) => roleCounts(nodes).length > 0);
    const named = groupBy(nameEachOnce(domains, language), ({ group }) => group);
    const own = clusters.length > 1 && { cluster: clusterId(cluster) };
    const parts = [...named.values()].flat().map(({ domain: { path, nodes }, label, group, within }) => ({
      path,
      label: sanitizeLine(label),
      detail: sanitizeLine(
        [
          ...(nodes.every(({ isDown }) => isDown) ? [translate(reallyDown, language)] : []),
          ...roleCounts(nodes),
          ...(within === undefined ? [] : [within]),
        ].join(' · '),
      ),
      group: sanitizeLine(group),
      nodes: nodes.map(({ id }) => id),
      hasStores: nodes.some(({ role }) => role === 'tikv' || role === 'tiflash'),
      ...own,
    }));
    return hasBucket(cluster.instances) ? [...parts, { ...bucketPart(language), ...own }] : parts;
  });
}

function bucketPart(language: Language): FailurePart {
  const format = formatIn(language);
  const [detail, group] = [format(bucket.detail), format(bucket.group)];
  return {
    path: bucketPath,
    label: partName(bucketPath),
    detail,
    group,
    nodes: [bucketPath],
    hasStores: false,
    isBucket: true,
  };
}

/**
 * Merges the machine-level and process-level domains that have the same nodes. A zone is not merged with its only
 * machine, because nodes of unknown location may be in the zone but not on the machine.
 */
function nameEachOnce(domains: readonly DomainChoice[], language: Language): Named[] {
  const isSmall = ({ level }: DomainChoice) => isMachineLevel(level) || processLevels.includes(level);
  const alike = groupBy(domains, (domain) =>
    isSmall(domain) ? JSON.stringify(domain.nodes.map(({ id }) => id)) : domain.path,
  );
  return [...alike.values()].flatMap((same) => name(same, language) ?? []);
}

/** Returns one named part for domains that have the same nodes. */
function name(same: readonly DomainChoice[], language: Language): Named | undefined {
  const format = formatIn(language);
  const [first] = same;
  const [node] = first?.nodes ?? [];
  if (first === undefined || node === undefined) return undefined;
  const alone = same.find(({ level }) => processLevels.includes(level));
  const isMachine = same.some(({ level }) => level === 'machine');
  if (!isMachine && alone !== undefined) {
    const label = `${roleName(node.role)} ${node.name}`;
    return { domain: alone, label, group: format(groups.processes) };
  }
  if (!isMachine) return placeName(first, language);
  const { machineName, address } = node;
  const [, host = machineName, within] = /^(.*?)(?: \((.*)\))?$/s.exec(partName(first.path)) ?? [];
  const hasOwnName = host.toLowerCase() !== machineName.toLowerCase();
  return {
    domain: address === undefined && !hasOwnName ? (alone ?? first) : first,
    label: hasOwnName ? `${host} (${machineName})` : machineName,
    group: format(address === undefined ? groups.pods : groups.machines),
    within,
  };
}

function placeName(domain: DomainChoice, language: Language): Named {
  const level = levelName(domain.level);
  const [one, all] = places.get(level.toLowerCase()) ?? [];
  const name = partName(domain.path);
  const hasLevel = name.toLowerCase().startsWith(level.toLowerCase());
  const label = hasLevel ? name : `${translate(one, language) ?? level} ${name}`;
  return { domain, label, group: translate(all, language) ?? level };
}
