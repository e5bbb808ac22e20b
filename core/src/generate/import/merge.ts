/** One cluster from all that the sources say of it. */

import { groupBy } from '../../base/collections/maps';
import type { MapNode } from '../../base/text/tree/node';
import { isUnder } from '../../input/cluster/apply-plan';
import type {
  ImportedDump,
  ImportedNode,
  ImportedTable,
  Inventory,
  Labels,
  Measurement,
} from '../../input/import/inventory';
import { mergeTables } from '../../input/import/schema/merge';
import type { Dumped } from './from-dumps';

export interface Found extends Pick<Inventory, 'name' | 'namespace' | 'version' | 'hasTls'> {
  readonly nodes: readonly ImportedNode[];
  readonly tables: readonly ImportedTable[];
  /** One of each kind. */
  readonly dumps: readonly ImportedDump[];
  readonly measured: readonly Measurement[];
  /** PD's settings. */
  readonly config: MapNode | undefined;
}

/** Of a Node's labels, those that say where it is. */
const placeKeys = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];
const nodeKey = 'kubernetes.io/hostname';

/** TiUP names a TiFlash by the first port, PD and SQL by the second. */
export const tiflashPorts = { tcp: 9000, service: 3930 };

/** Where sources differ, the first outranks the later. */
export function merge(parts: readonly Dumped[]): Found {
  const first = <Key extends keyof Dumped>(key: Key) => parts.find((part) => part[key] !== undefined)?.[key];
  const all = parts.flatMap(({ nodes = [] }) => nodes);
  const service = all.flatMap(({ address }) => serviceName.exec(address) ?? [])[3];
  const [name, version, hasTls] = [first('name'), first('version'), first('hasTls')];
  const namespace = first('namespace') || service || first('namespace');
  const machines = new Map(parts.flatMap((part) => [...(part.machines ?? [])]));
  const unique = <T>(items: readonly T[], keyOf: (item: T) => string) =>
    [...groupBy(items, keyOf).values()].map(([one]) => one);
  return {
    ...(name !== undefined && { name }),
    ...(namespace !== undefined && { namespace }),
    ...(version !== undefined && { version }),
    ...(hasTls !== undefined && { hasTls }),
    nodes: mergeNodes(all).map((node) => withDataDisk(onMachine(node, machines))),
    tables: mergeTables(parts.flatMap(({ tables = [] }) => tables)),
    dumps: unique(
      parts.flatMap(({ dumps = [] }) => dumps),
      ({ kind }) => kind,
    ),
    measured: unique(
      parts.flatMap(({ measured = [] }) => measured),
      ({ key }) => key,
    ),
    config: first('config'),
  };
}

/** `basic-tikv-0.basic-tikv-peer.tidb.svc:20160`: the Pod, its service and its namespace. */
const serviceName = /^([^.:]+)\.([^.:]+-peer)\.([^.:]+)\.svc\b/;

/** The host and port of an address, without the brackets of IPv6. A Pod's name has no port. */
export function hostAndPort(address: string): { readonly host: string; readonly port: number | undefined } {
  const [, host = address, port] = /^(.+):(\d+)$/.exec(address) ?? [];
  return { host: host.replace(/^\[|\]$/g, ''), port: port === undefined ? undefined : Number(port) };
}

export function isGone({ state }: ImportedNode): boolean {
  return state === 'Tombstone';
}

function mergeNodes(all: readonly ImportedNode[]): ImportedNode[] {
  const named = all.map((node) => ({
    ...node,
    address: serviceName.exec(node.address)?.[1] ?? node.address,
  }));
  const byHost = groupBy(
    named,
    ({ component, address }) => `${component} ${hostAndPort(address).host.toLowerCase()}`,
  );
  return [...byHost.values()].flatMap((own) => {
    const merged: ImportedNode[] = [];
    // A store that lives may have the address of one that has left.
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

function portsOf({ component, address, ports = {} }: ImportedNode): number[] {
  const { port } = hostAndPort(address);
  const isUsual = component === 'tiflash' && (port === tiflashPorts.tcp || port === tiflashPorts.service);
  return port === undefined
    ? []
    : [port, ...Object.values(ports), ...(isUsual ? Object.values(tiflashPorts) : [])];
}

/** The source with more ports knows the node best. A state other than Up outranks Up: one source may not see it. */
function joined(one: ImportedNode, other: ImportedNode): ImportedNode {
  const [first, second] = portsOf(other).length > portsOf(one).length ? [other, one] : [one, other];
  const states = [first.state, second.state].filter((state) => state !== undefined);
  const state = states.find((word) => !isUp(word)) ?? states[0];
  const labels = { ...second.labels, ...first.labels };
  return {
    ...second,
    ...first,
    ports: { ...second.ports, ...first.ports },
    labels,
    ...(state !== undefined && { state }),
  };
}

/** By the words of TiUP, PD and Kubernetes. TiUP has no state for what it cannot ask. */
export function isUp(state: string | undefined): boolean {
  return state === undefined || /^(?:up|serving|running|healthy|active|-$)/i.test(state);
}

function onMachine(node: ImportedNode, machines: ReadonlyMap<string, Labels>): ImportedNode {
  if (node.machine === undefined) return node;
  const own = machines.get(node.machine) ?? {};
  // One region for all is no failure domain.
  const isShared = (key: string) =>
    key.endsWith('region') && [...machines.values()].every((other) => other[key] === own[key]);
  const places = placeKeys.flatMap((key) => (own[key] && !isShared(key) ? [[key, own[key]] as const] : []));
  const hasLabels = Object.keys(node.labels ?? {}).length > 0;
  return hasLabels ? node : { ...node, labels: { ...Object.fromEntries(places), [nodeKey]: node.machine } };
}

/** Without a capacity from PD, the disk under the data directory is taken, else the only one. */
function withDataDisk(node: ImportedNode): ImportedNode {
  const { disks = [], dataDir, diskBytes } = node;
  const under = disks
    .filter(({ path }) => dataDir !== undefined && isUnder(dataDir, path))
    .sort((a, b) => b.path.length - a.path.length);
  const bytes = diskBytes ?? (under[0] ?? (disks.length === 1 ? disks[0] : undefined))?.bytes;
  return bytes === undefined ? node : { ...node, diskBytes: bytes };
}
