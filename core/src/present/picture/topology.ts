/** Builds a cluster's tree of nested failure domains, for the diagram in the report. */

import type { Role } from '../../base/facts/roles';
import type { LineIndex } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import { type Cluster, type Instance, isTiKV } from '../../input/cluster/cluster';
import { isMachineLevel, isWithinZone, rankOf } from '../../input/cluster/level-names';
import {
  domainNameOfProcess,
  domainPath,
  type InstanceLocation,
  instanceLocations,
} from '../../input/cluster/location';
import { locationsBySubnet, statedValue } from '../../input/cluster/subnets';
import { withUnnamedZones } from '../../input/formats/operator/domains';
import { withPodZones } from '../../input/formats/operator/places/pod-places';
import { isOnNoNode } from '../../input/formats/operator/places/store-labels';
import type { Description } from '../../model/description/describe';
import { levelKeys } from '../../model/description/failures/levels';
import { nodesByRole } from '../../model/description/failures/nodes-by-role';
import { likelyCluster } from '../../model/description/likely';
import type { TopologyInstance, TopologyKind, TopologyNode } from '../../model/results/picture/topology';
import { writtenPlaces } from '../../workspace/kustomize/rendered-files';
import type { AnalysedFile } from '../../workspace/workspace';

/** The roles that are drawn. Monitoring is left out, because it takes no part in serving data. */
const drawnRoles: readonly Role[] = [
  'pd',
  'tso',
  'scheduling',
  'tidb',
  'tiproxy',
  'tikv',
  'tiflash',
  'ticdc',
];

/** A `TopologyNode` while the tree is being built. */
interface DraftNode {
  readonly kind: TopologyKind;
  readonly level: string;
  readonly name: string;
  readonly domains: string[];
  readonly children: Map<string, DraftNode>;
  readonly instances: TopologyInstance[];
}

/**
 * Returns the cluster's tree: location labels from coarse to fine, then machines. A machine without labels is placed
 * in the zone of the other machines in its subnet. `lineIndexes` has the line index of each file, by path. With `described`,
 * the tree also has the zones and cities that `location-labels` lacks. An overlay's cluster needs the `files`.
 */
export function topologyOf(
  written: Cluster,
  lineIndexes: ReadonlyMap<string, LineIndex>,
  described?: Description,
  files: readonly AnalysedFile[] = [],
): TopologyNode {
  // The answers assume three zones for a manifest that names none, so the picture has them too.
  const zoned = written.kubernetes?.nodes ? withPodZones(written) : withUnnamedZones(written);
  // The same holds for the location labels that the answers assume, if an import did not see them.
  const cluster = described ? likelyCluster(zoned, described.standings) : zoned;
  const root = newDraft('cluster', '', cluster.name);
  const listed = cluster.replication.locationLabels.value.filter(
    (level) =>
      !isOnNoNode(cluster, level) ||
      cluster.instances.some((pod) => statedValue(pod, instanceLocations(cluster).get(pod), level)),
  );
  const withUnlisted = described && keysWithUnlistedSites(cluster, described);
  const keysByLevel = withUnlisted ?? listed.map((_, index) => listed.slice(0, index + 1));
  const levels = keysByLevel.map((keys) => keys.at(-1) ?? '');
  const locations = instanceLocations(cluster);
  for (const instance of cluster.instances) {
    if (!drawnRoles.includes(instance.role)) continue;
    const [statedLocation, guessedLabels] = [
      locations.get(instance),
      locationsBySubnet(cluster).get(instance.host?.value ?? ''),
    ];
    const location = levels.map(
      (level) => statedValue(instance, statedLocation, level) ?? guessedLabels?.get(level),
    );
    const parent = containerOf(
      root,
      instance,
      statedLocation && (instance.host || withUnlisted || cluster.kubernetes?.listedPods)
        ? { ...statedLocation, location }
        : statedLocation,
      levels,
      keysByLevel,
    );
    // `head` is the place where the instance begins in its file.
    const [head] = writtenPlaces(instance.head, files);
    const { path } = head.block;
    const { tiflashMode } = instance;
    parent.instances.push({
      role: instance.role,
      id: instance.id,
      ...((tiflashMode === 'write' || tiflashMode === 'compute') && { tiflashMode }),
      domains: domainsOf(instance, cluster.kubernetes?.nodeOfPod?.get(instance.id)),
      at: lineIndexes.get(path)?.position(absolute(head).from) ?? { line: 0, character: 0 },
      path,
    });
  }
  return toTopologyNode(root, levels.at(-1));
}

/**
 * Returns the keys that name a domain on each level, as the answers name it. It is undefined unless the stores are in
 * several cities or zones that `location-labels` lacks.
 */
function keysWithUnlistedSites(cluster: Cluster, { levels, nodes }: Description): string[][] | undefined {
  const locations = instanceLocations(cluster);
  const valuesOn = (level: string) =>
    new Set(
      cluster.instances
        .filter(isTiKV)
        .map((store) => statedValue(store, locations.get(store), level)?.toLowerCase()),
    );
  // PD skips a level that no store has.
  const isUsed = (level: string) => [...valuesOn(level)].some((value) => value !== undefined);
  const dividesStores = (level: string) => {
    const values = valuesOn(level);
    return values.size > 1 && !values.has(undefined);
  };
  const drawn = levelKeys(levels, nodesByRole(nodes)).filter((keys) =>
    (levels.includes(keys.at(-1) ?? '') ? isUsed : dividesStores)(keys.at(-1) ?? ''),
  );
  const names = drawn.map((keys) => keys.at(-1) ?? '');
  const sites = names.slice(0, rankOf(names[0] ?? '') === 0 ? 2 : 1);
  return sites.some((level) => !levels.includes(level) && !isWithinZone(level)) ? drawn : undefined;
}

function domainsOf({ role, id, name, host }: Instance, node: string | undefined): string[] {
  const processPath = domainNameOfProcess(role, id, name?.value);
  return host === undefined
    ? [processPath, ...(node ? [`machine=${node}`] : []), `machine=${id}`]
    : [processPath];
}

/**
 * Returns the tree node that holds an instance, normally that of its machine. Missing tree nodes are created on the
 * way. A machine goes below its known domains. Without any label it goes below `unplaced`, provided that some level is
 * coarser than a machine.
 */
function containerOf(
  root: DraftNode,
  instance: Instance,
  located: InstanceLocation | undefined,
  levels: readonly string[],
  keysByLevel: readonly (readonly string[])[],
): DraftNode {
  const location = located?.location ?? [];
  const firstUnknownIndex = location.indexOf(undefined);
  const depth = firstUnknownIndex < 0 ? location.length : firstUnknownIndex;
  let parent = root;
  for (let levelIndex = 0; levelIndex < depth; levelIndex++) {
    const keys = keysByLevel[levelIndex] ?? [];
    const values = keys.map((key) => location[levels.indexOf(key)] ?? statedValue(instance, located, key));
    const path = domainPath(keys, located && { ...located, location: values }, keys.length - 1);
    parent = getOrAddChild(parent, 'label', levels[levelIndex] ?? '', location[levelIndex] ?? '', path);
  }
  if (instance.host === undefined)
    return depth > 0 ? parent : getOrAddChild(parent, 'unscheduled', '', '', undefined);
  if (depth === 0 && levels.some((level) => !isMachineLevel(level))) {
    parent = getOrAddChild(parent, 'unplaced', '', '', undefined);
  }
  const address = instance.host.value;
  return getOrAddChild(parent, 'machine', '', address, `machine=${address}`);
}

/** Returns a child, and creates it on first use. As in PD, names are case-insensitive: `Z1` and `z1` are one domain. */
function getOrAddChild(
  parent: DraftNode,
  kind: TopologyKind,
  level: string,
  name: string,
  domain: string | undefined,
) {
  const key = `${kind} ${name.toLowerCase()}`;
  const existing = parent.children.get(key);
  if (existing !== undefined) return existing;
  const created = newDraft(kind, level, name);
  if (domain !== undefined) created.domains.push(domain);
  parent.children.set(key, created);
  return created;
}

function newDraft(kind: TopologyKind, level: string, name: string): DraftNode {
  return { kind, level, name, domains: [], children: new Map(), instances: [] };
}

function toTopologyNode(node: DraftNode, finestLevel: string | undefined): TopologyNode {
  const { kind, level, name, domains, instances } = node;
  const children = [...node.children.values()]
    .map((childDraft) => toTopologyNode(childDraft, finestLevel))
    .sort(placedFirst);
  const [onlyChild] = children;
  // If a domain of the finest label has only one machine, the domain and the machine are drawn as one box.
  const isMachine = level === finestLevel && children.length === 1 && onlyChild?.kind === 'machine';
  if (isMachine && instances.length === 0) {
    return { ...onlyChild, kind, level, name, domains: [...domains, ...onlyChild.domains] };
  }
  return { kind, level, name, domains, children, instances };
}

/** Sorts the tree nodes without a location last, and otherwise keeps the file's order. */
function placedFirst(a: TopologyNode, b: TopologyNode): number {
  const sortKey = (node: TopologyNode) => (node.kind === 'unplaced' || node.kind === 'unscheduled' ? 1 : 0);
  return sortKey(a) - sortKey(b);
}
