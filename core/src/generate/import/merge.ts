/** Merges the facts from all sources into one cluster. */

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
  ImportedNode,
  ImportedTable,
  Inventory,
  Measurement,
} from '../../input/import/inventory';
import type { Schema } from '../../input/import/schema/schema';
import type { Dumped } from './from-dumps';
import { mergedDumps } from './merged-dumps';
import { withPlaces } from './pod-places';
import { namePods } from './pods';

export interface Found
  extends Pick<Inventory, 'name' | 'namespace' | 'version' | 'hasTls' | 'exporterPorts'> {
  readonly nodes: readonly ImportedNode[];
  readonly tables: readonly ImportedTable[];
  readonly schema: Schema;
  /** At most one dump of each kind. */
  readonly dumps: readonly ImportedDump[];
  readonly measured: readonly Measurement[];
  /** PD's settings. */
  readonly config?: MapNode;
  readonly hasTiflashRules: boolean;
}

/** TiFlash's default ports. TiUP identifies a TiFlash by `tcp`, and PD and SQL by `service`. */
export const tiflashPorts = { tcp: 9000, service: 3930 };

/** Merges the parts. If two sources differ, the earlier one wins. */
export function merge(parts: readonly Dumped[], schema: Schema): Found {
  const first = <Key extends keyof Dumped>(key: Key) => parts.find((part) => part[key] !== undefined)?.[key];
  const { nodes } = namePods(parts);

  const configs = parts.flatMap((part) => part.config ?? []);
  const config = configs.length === 0 ? undefined : configs.reduce(mergeConfigs);
  const namespace = nodes.find(({ owner }) => owner)?.owner?.namespace ?? first('namespace');
  const levels = readReplication([config]).locationLabels.value;
  const machines = new Map(parts.flatMap((part) => [...(part.machines ?? [])]));
  const dumps = mergedDumps(parts.flatMap((part) => part.dumps ?? []));
  const unique = <T>(items: readonly T[], keyOf: (item: T) => string) =>
    [...groupBy(items, keyOf).values()].map(([one]) => one);
  return present<Found>({
    name: first('name'),
    namespace,
    version: first('version'),
    hasTls: first('hasTls'),
    exporterPorts: first('exporterPorts'),
    nodes: withPlaces(mergeNodes(withPortsInOrder(nodes)), machines, levels).map(withDataDisk),
    tables: schema.tables,
    schema,
    dumps,
    hasTiflashRules: first('hasTiflashRules') === true,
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

export function isGone({ state }: ImportedNode): boolean {
  return state === 'Tombstone';
}

/** Resolves the ambiguous order of TiFlash's ports in `display`, by the service ports that PD and SQL report. */
function withPortsInOrder(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
  const keyOf = (address: string, port = hostAndPort(address).port) => `${hostAndPort(address).host} ${port}`;
  const services = new Set(
    nodes.flatMap(({ component, address }) => (component === 'tiflash' ? keyOf(address) : [])),
  );
  const fitting = (reading: 'ports' | 'portsOtherwise') =>
    nodes.filter(
      (node) => node.portsOtherwise && services.has(keyOf(node.address, node[reading]?.flash_service_port)),
    );
  if (fitting('portsOtherwise').length <= fitting('ports').length) return nodes;
  return nodes.map((node) => (node.portsOtherwise ? { ...node, ports: node.portsOtherwise } : node));
}

function mergeNodes(all: readonly ImportedNode[]): ImportedNode[] {
  const byHost = groupBy(
    all,
    ({ component, address }) => `${component} ${hostAndPort(address).host.toLowerCase()}`,
  );
  return [...byHost.values()].flatMap((own) => {
    const merged: ImportedNode[] = [];
    // A live store may have the address of a removed one, so live nodes come first.
    for (const node of [...own.filter((one) => !isGone(one)), ...own.filter(isGone)]) {
      const ports = portsOf(node);
      const at = merged.findIndex(
        (other) => ports.length === 0 || portsOf(other).some((port) => ports.includes(port)),
      );
      const known = merged[at];
      if (known === undefined) merged.push(node);
      else if (!isGone(node) || known.state === undefined) merged[at] = joined(known, node);
    }
    return merged;
  });
}

/** Returns the ports by which a source may identify the node. Prometheus identifies a TiDB by its status port. */
function portsOf({ component, address, ports = {} }: ImportedNode): number[] {
  const { port } = hostAndPort(address);
  const usual = component === 'tiflash' && port === tiflashPorts.tcp ? tiflashPorts.service : undefined;
  const others = [ports.flash_service_port ?? usual, ports.status_port].filter((one) => one !== undefined);
  return port === undefined ? [] : [port, ...others];
}

/** Merges two records of one node. The record with more ports wins, except that the worse state always counts. */
function joined(one: ImportedNode, other: ImportedNode): ImportedNode {
  const [first, second] = portsOf(other).length > portsOf(one).length ? [other, one] : [one, other];
  const state = isWorse(stateOfWord(second.state), stateOfWord(first.state))
    ? second.state
    : (first.state ?? second.state);
  const labels = { ...second.labels, ...first.labels };
  return {
    ...second,
    ...first,
    ports: { ...second.ports, ...first.ports },
    labels,
    ...(state !== undefined && { state }),
  };
}

/** Sets the disk size of a node: the capacity from PD, else the disk under the data directory, else the only disk. */
function withDataDisk(node: ImportedNode): ImportedNode {
  const { disks = [], dataDir, diskBytes } = node;
  const under = disks
    .filter(({ path }) => dataDir !== undefined && isUnder(dataDir, path))
    .sort((a, b) => b.path.length - a.path.length);
  const bytes = diskBytes ?? (under[0] ?? (disks.length === 1 ? disks[0] : undefined))?.bytes;
  return bytes === undefined ? node : { ...node, diskBytes: bytes };
}

/** Returns the machine of a node, or the name of a Pod. */
export function hostOf({ address }: ImportedNode): string {
  return hostAndPort(address).host;
}

/** Returns true if a dump has this key in the section `replication`. */
export function hasSetting({ config }: Found, key: string): boolean {
  return findPath(config, `replication.${key}`) !== undefined;
}

/** Returns PD's `replication` settings by key. A setting that no dump has is left out. */
export function replicationOf(found: Found): Record<string, EditValue> {
  const { maxReplicas, locationLabels, isolationLevel } = readReplication([found.config]);
  return {
    ...(hasSetting(found, 'max-replicas') && { 'max-replicas': maxReplicas.value }),
    ...(locationLabels.value.length > 0 && { 'location-labels': locationLabels.value }),
    ...(isolationLevel.value !== '' && { 'isolation-level': isolationLevel.value }),
  };
}
