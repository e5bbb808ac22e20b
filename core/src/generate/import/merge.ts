/** Merges the facts from all sources of an import into one cluster. A part is the facts from one source. */

import { groupBy } from '../../base/collections/maps';
import { present } from '../../base/collections/present';
import type { EditValue } from '../../base/text/edit/render';
import type { MapNode } from '../../base/text/tree/node';
import { isUnder } from '../../input/cluster/apply-plan';
import { isWorse, stateOfWord } from '../../input/cluster/shown';
import { findPath } from '../../input/formats/keys';
import { mergeConfigs } from '../../input/formats/pd/config';
import { readReplication } from '../../input/formats/replication';
import type {
  ImportedDump,
  ImportedMeasurement,
  ImportedNode,
  ImportedTable,
  Inventory,
} from '../../input/import/inventory';
import { mergedNodes, withLostNodes } from '../../input/import/kubectl/listing';
import type { SqlSchema } from '../../input/import/schema/schema';
import type { DumpFacts } from './from-dumps';
import { mergedDumps } from './merged-dumps';
import { hasOnlySomeStores } from './one-store-list';
import { withPodLocations } from './pod-locations';
import { namePods } from './pods';

/** The merged facts. `namespace` is set only for a cluster on Kubernetes. */
export interface MergedImport
  extends Pick<Inventory, 'name' | 'namespace' | 'version' | 'hasTls' | 'exporterPorts'> {
  readonly nodes: readonly ImportedNode[];
  readonly tables: readonly ImportedTable[];
  readonly schema: SqlSchema;
  /** At most one dump of each kind. */
  readonly dumps: readonly ImportedDump[];
  readonly measured: readonly ImportedMeasurement[];
  /** PD's settings. */
  readonly config?: MapNode;
  /** True if a TiFlash holds Regions, which proves that placement rules exist. */
  readonly hasTiflashRules: boolean;
  /** True if the stores come only from filtered lists. */
  readonly hasOnlySomeStores: boolean;
  /** True if a dump shows the labels of the stores. */
  readonly showsLabels: boolean;
}

/** TiFlash's default ports. TiUP identifies a TiFlash by its `tcp` port. PD and SQL identify it by its `service` port. */
export const tiflashPorts = { tcp: 9000, service: 3930 };

/** Merges the parts. If two sources differ, the earlier one wins. */
export function merge(parts: readonly DumpFacts[], schema: SqlSchema): MergedImport {
  const firstDefined = <Key extends keyof DumpFacts>(key: Key) =>
    parts.find((part) => part[key] !== undefined)?.[key];
  const { nodes } = namePods(parts);

  const configs = parts.flatMap((part) => part.config ?? []);
  const config = configs.length === 0 ? undefined : configs.reduce(mergeConfigs);
  const namespace = nodes.find(({ owner }) => owner)?.owner?.namespace ?? firstDefined('namespace');
  const levels = readReplication([config]).locationLabels.value;
  const kubernetesNodes = mergedNodes(parts.map((part) => part.kubernetesNodes ?? []));
  const machines = new Map(kubernetesNodes.map(({ name, labels }) => [name, Object.fromEntries(labels)]));
  const located = withLostNodes(mergeNodes(withPortsInOrder(nodes)), kubernetesNodes);
  const dumps = mergedDumps(parts.flatMap((part) => part.dumps ?? []));
  const unique = <T>(items: readonly T[], keyOf: (item: T) => string) =>
    [...groupBy(items, keyOf).values()].map(([one]) => one);
  return present<MergedImport>({
    name: firstDefined('name'),
    namespace,
    version: firstDefined('version'),
    hasTls: firstDefined('hasTls'),
    exporterPorts: firstDefined('exporterPorts'),
    nodes: withPodLocations(located, machines, levels).map(withDataDisk),
    tables: schema.tables,
    schema,
    dumps,
    hasOnlySomeStores: hasOnlySomeStores(parts),
    hasTiflashRules: firstDefined('hasTiflashRules') === true,
    showsLabels: firstDefined('showsLabels') === true,
    measured: unique(
      parts.flatMap(({ measured = [] }) => measured),
      ({ key }) => key,
    ),
    config,
  });
}

/** Splits an address into its host, without IPv6 brackets, and its port. A Pod's name has no port. */
export function hostAndPort(address: string): { readonly host: string; readonly port: number | undefined } {
  const [, host = address, port] = /^(.+):(\d+)$/.exec(address) ?? [];
  return { host: host.replace(/^\[|\]$/g, ''), port: port === undefined ? undefined : Number(port) };
}

/** Returns true for a store that was removed from the cluster. */
export function isTombstoneNode({ state }: ImportedNode): boolean {
  return state === 'Tombstone';
}

/**
 * Decides which of TiFlash's ports is which. The order in `tiup cluster display` depends on TiUP's version, so each
 * node has two interpretations: `ports` and `alternativePorts`. Picks the interpretation that agrees more often with
 * the service ports reported by PD and SQL.
 */
function withPortsInOrder(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
  const keyOf = (address: string, port = hostAndPort(address).port) => `${hostAndPort(address).host} ${port}`;
  const serviceAddresses = new Set(
    nodes.flatMap(({ component, address }) => (component === 'tiflash' ? keyOf(address) : [])),
  );
  const nodesMatching = (interpretation: 'ports' | 'alternativePorts') =>
    nodes.filter(
      (node) =>
        node.alternativePorts &&
        serviceAddresses.has(keyOf(node.address, node[interpretation]?.flash_service_port)),
    );
  if (nodesMatching('alternativePorts').length <= nodesMatching('ports').length) return nodes;
  return nodes.map((node) => (node.alternativePorts ? { ...node, ports: node.alternativePorts } : node));
}

/** Merges the records that describe the same node: the same component and host, and a common port if they have ports. */
function mergeNodes(records: readonly ImportedNode[]): ImportedNode[] {
  const byHost = groupBy(
    records,
    ({ component, address }) => `${component} ${hostAndPort(address).host.toLowerCase()}`,
  );
  return [...byHost.values()].flatMap((recordsOnHost) => {
    const merged: ImportedNode[] = [];
    // A live store may have the address of a removed one, so live nodes come first.
    for (const node of [
      ...recordsOnHost.filter((one) => !isTombstoneNode(one)),
      ...recordsOnHost.filter(isTombstoneNode),
    ]) {
      const ports = portsOf(node);
      const index = merged.findIndex(
        (other) => ports.length === 0 || portsOf(other).some((port) => ports.includes(port)),
      );
      const sameNode = merged[index];
      if (sameNode === undefined) merged.push(node);
      else if (!isTombstoneNode(node) || sameNode.state === undefined)
        merged[index] = mergeRecords(sameNode, node);
    }
    return merged;
  });
}

/** Returns the ports by which a source may identify the node. Prometheus identifies a TiDB by its status port. */
function portsOf({ component, address, ports = {} }: ImportedNode): number[] {
  const { port } = hostAndPort(address);
  const defaultServicePort =
    component === 'tiflash' && port === tiflashPorts.tcp ? tiflashPorts.service : undefined;
  const others = [ports.flash_service_port ?? defaultServicePort, ports.status_port].filter(
    (one) => one !== undefined,
  );
  return port === undefined ? [] : [port, ...others];
}

/** Merges two records of one node. Where they differ, the record with more ports wins. Of two states, the worse wins. */
function mergeRecords(one: ImportedNode, other: ImportedNode): ImportedNode {
  const [preferred, fallback] = portsOf(other).length > portsOf(one).length ? [other, one] : [one, other];
  const state = isWorse(stateOfWord(fallback.state), stateOfWord(preferred.state))
    ? fallback.state
    : (preferred.state ?? fallback.state);
  const labels = { ...fallback.labels, ...preferred.labels };
  return {
    ...fallback,
    ...preferred,
    ports: { ...fallback.ports, ...preferred.ports },
    labels,
    ...(state !== undefined && { state }),
  };
}

/** Sets the disk size of a node: the capacity from PD, else the disk under the data directory, else the only disk. */
function withDataDisk(node: ImportedNode): ImportedNode {
  const { disks = [], dataDir, diskBytes } = node;
  const containingDisks = disks
    .filter(({ path }) => dataDir !== undefined && isUnder(dataDir, path))
    .sort((a, b) => b.path.length - a.path.length);
  const bytes = diskBytes ?? (containingDisks[0] ?? (disks.length === 1 ? disks[0] : undefined))?.bytes;
  return bytes === undefined ? node : { ...node, diskBytes: bytes };
}

/** Returns the host of a node's address. For a Pod, that is its name. */
export function hostOf({ address }: ImportedNode): string {
  return hostAndPort(address).host;
}

/** Returns true if a dump has this key in the section `replication`. */
export function hasSetting({ config }: MergedImport, key: string): boolean {
  return findPath(config, `replication.${key}`) !== undefined;
}

/** Returns PD's `replication` settings by key. A setting that no dump has is left out. */
export function replicationOf(found: MergedImport): Record<string, EditValue> {
  const { maxReplicas, locationLabels, isolationLevel } = readReplication([found.config]);
  return {
    ...(hasSetting(found, 'max-replicas') && { 'max-replicas': maxReplicas.value }),
    ...(locationLabels.value.length > 0 && { 'location-labels': locationLabels.value }),
    ...(isolationLevel.value !== '' && { 'isolation-level': isolationLevel.value }),
  };
}
