/**
 * Lists the *parts* of a cluster that can fail, each once and with a readable name. A part is a failure domain (such as a
 * zone, a machine or a process), a link between two sites, or TiFlash's S3 bucket. A part's `path` is the value that
 * `--fail` takes for it.
 */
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
import { type Cluster, clusterId, isMachineLevel, type Plan, withUnnamedZones } from '#core/input';
import {
  bucketPath,
  type DomainChoice,
  describeCluster,
  hasBucket,
  levelName,
  linkPath,
  linkTitle,
  listDomains,
  listLinks,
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
 * For each known location label: the word before a domain's name, and the menu's heading for such domains. Other
 * labels use their key for both.
 */
const locationTexts: ReadonlyMap<string, readonly [prefix: Template, heading: Template]> = new Map([
  ['region', [trAs('before its name', 'Region'), trAs('cloud', 'Regions')]],
  ['zone', [trAs('before its name', 'Zone'), tr('Zones')]],
  ['az', [trAs('before its name', 'Zone'), tr('Zones')]],
  ['dc', [trAs('before its name', 'Data centre'), tr('Data centres')]],
  ['room', [trAs('before its name', 'Room'), tr('Rooms')]],
  ['rack', [trAs('before its name', 'Rack'), tr('Racks')]],
  ['host', [trAs('before its name', 'Host'), tr('Hosts')]],
]);

const groupHeadings = {
  machines: tr('Machines'),
  pods: trAs('each', 'Pods'),
  processes: tr('Processes on shared machines'),
};

const downInRealCluster = tr('down in the real cluster');

const bucketTexts = { group: tr('Object storage'), detail: tr('TiFlash’s bucket') };

const linkTexts = {
  group: tr('Links'),
  label: tr('Link {between}'),
  detail: tr('the network between them is cut'),
};

/** Up to this number, the links stand before the machines. More would push those out of view. */
const maxLeadingLinks = 6;

/** A failure domain with its display name and the heading under which it is listed. */
type NamedDomain = Pick<FailurePart, 'label' | 'group'> & {
  readonly domain: DomainChoice;
  /** The enclosing failure domains of a machine, such as its zone. */
  readonly within?: string | undefined;
};

/** Returns all failure domains of a cluster. One machine may appear as a host, as a machine and as a store. */
export function domainsIn(written: Cluster): DomainChoice[] {
  const cluster = withUnnamedZones(written);
  return listDomains({ nodes: nodesOf(cluster), levels: cluster.replication.locationLabels.value });
}

/** Returns the number of nodes of each role, such as `3 TiKV` and `1 PD`. */
export function roleCounts(nodes: readonly Node[]): string[] {
  return shownRoles.flatMap((role) => {
    const count = nodes.filter((node) => node.role === role).length;
    return count === 0 ? [] : [`${count} ${roleName(role)}`];
  });
}

/**
 * Returns the parts that can fail: locations, then machines or Pods, then processes that share a machine, then S3. The
 * links are listed only with `plans`, which may name the sites.
 */
export function failureParts(
  clusters: readonly Cluster[],
  language: Language,
  plans?: ReadonlyMap<Cluster, Plan>,
): FailurePart[] {
  const siteHeadings = ['region', 'zone', 'dc'].map((level) =>
    translate(locationTexts.get(level)?.[1], language),
  );
  return clusters.flatMap((cluster) => {
    const domains = domainsIn(cluster).filter(({ nodes }) => roleCounts(nodes).length > 0);
    const byGroup = groupBy(nameEachOnce(domains, language), ({ group }) => group);
    const clusterField = clusters.length > 1 && { cluster: clusterId(cluster) };
    const parts = [...byGroup.values()].flat().map(({ domain: { path, nodes }, label, group, within }) => ({
      path,
      label: sanitizeLine(label),
      detail: sanitizeLine(
        [
          ...(nodes.every(({ isDown }) => isDown) ? [translate(downInRealCluster, language)] : []),
          ...roleCounts(nodes),
          ...(within === undefined ? [] : [within]),
        ].join(' · '),
      ),
      group: sanitizeLine(group),
      nodes: nodes.map(({ id }) => id),
      hasStores: nodes.some(({ role }) => role === 'tikv' || role === 'tiflash'),
    }));
    const links = plans ? linkParts(cluster, plans.get(cluster), domains, language) : [];
    const afterSites = parts.findIndex(({ group }) => !siteHeadings.includes(group));
    const linksAt = links.length > maxLeadingLinks || afterSites < 0 ? parts.length : afterSites;
    return [
      ...parts.slice(0, linksAt),
      ...links,
      ...parts.slice(linksAt),
      ...(hasBucket(cluster.instances) ? [bucketPart(language)] : []),
    ].map((part) => ({ ...part, ...clusterField }));
  });
}

function linkParts(
  cluster: Cluster,
  plan: Plan | undefined,
  domains: readonly DomainChoice[],
  language: Language,
): FailurePart[] {
  const format = formatIn(language);
  const domainNamed = (name: string) =>
    domains.find(({ path }) => partName(path).toLowerCase() === name.toLowerCase());
  return listLinks(describeCluster(cluster, plan).network).map((link) => ({
    path: linkPath(link),
    label: sanitizeLine(format(linkTexts.label, { between: linkTitle(link.between) })),
    detail: format(linkTexts.detail),
    group: format(linkTexts.group),
    nodes: [linkPath(link)],
    ends: link.between
      .flatMap((name) => domainNamed(name) ?? [])
      .map(({ nodes }) => nodes.map(({ id }) => id)),
    hasStores: false,
  }));
}

function bucketPart(language: Language): FailurePart {
  const format = formatIn(language);
  const [detail, group] = [format(bucketTexts.detail), format(bucketTexts.group)];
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
 * Names the domains. If a host, a machine or a process cover the same nodes, they become one entry. A zone stays
 * separate from its only machine, because nodes of unknown location may be in the zone but not on the machine.
 */
function nameEachOnce(domains: readonly DomainChoice[], language: Language): NamedDomain[] {
  const isMachineOrProcess = ({ level }: DomainChoice) =>
    isMachineLevel(level) || processLevels.includes(level);
  const equalDomainGroups = groupBy(domains, (domain) =>
    isMachineOrProcess(domain) ? JSON.stringify(domain.nodes.map(({ id }) => id)) : domain.path,
  );
  return [...equalDomainGroups.values()].flatMap(
    (equalDomains) => nameEqualDomains(equalDomains, language) ?? [],
  );
}

/** Returns one named part for domains that have the same nodes. */
function nameEqualDomains(
  equalDomains: readonly DomainChoice[],
  language: Language,
): NamedDomain | undefined {
  const format = formatIn(language);
  const [first] = equalDomains;
  const [node] = first?.nodes ?? [];
  if (first === undefined || node === undefined) return undefined;
  const processDomain = equalDomains.find(({ level }) => processLevels.includes(level));
  const isMachine = equalDomains.some(({ level }) => level === 'machine');
  if (!isMachine && processDomain !== undefined) {
    const label = `${roleName(node.role)} ${node.name}`;
    return { domain: processDomain, label, group: format(groupHeadings.processes) };
  }
  if (!isMachine) return nameLocationDomain(first, language);
  const { machineName, address } = node;
  // Split a name such as `h1 (z1)` into the host and its enclosing domains.
  const [, host = machineName, within] = /^(.*?)(?: \((.*)\))?$/s.exec(partName(first.path)) ?? [];
  const hasDistinctHostLabel = host.toLowerCase() !== machineName.toLowerCase();
  return {
    // A node without an address is a Pod. Use the Pod's process as the domain, unless its host label differs from its
    // machine name.
    domain: address === undefined && !hasDistinctHostLabel ? (processDomain ?? first) : first,
    label: hasDistinctHostLabel ? `${host} (${machineName})` : machineName,
    group: format(address === undefined ? groupHeadings.pods : groupHeadings.machines),
    within,
  };
}

/**
 * Names a domain of a location label, such as `Zone z1`. The level is not repeated if the name starts with it, as in
 * `zone-a`.
 */
function nameLocationDomain(domain: DomainChoice, language: Language): NamedDomain {
  const level = levelName(domain.level);
  const [prefix, heading] = locationTexts.get(level.toLowerCase()) ?? [];
  const domainName = partName(domain.path);
  const startsWithLevel = domainName.toLowerCase().startsWith(level.toLowerCase());
  const label = startsWithLevel ? domainName : `${translate(prefix, language) ?? level} ${domainName}`;
  return { domain, label, group: translate(heading, language) ?? level };
}
