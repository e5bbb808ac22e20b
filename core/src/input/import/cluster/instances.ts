/** Reads information_schema.CLUSTER_INFO and CLUSTER_HARDWARE, which identify an instance by TYPE and INSTANCE. */

import { message } from '../../../base/messages/message';
import type { ImportedNode, Read } from '../inventory';
import { cellOf, numberOf, type Table } from '../tables/table';
import { found, type Row, refused } from '../terminal/block';
import { messages } from '../terminal/messages';
import { componentOf, isAddress, versionOf } from './node';

/** Returns whether the columns are those of CLUSTER_INFO. Other tables, such as CLUSTER_LOG, also have TYPE and INSTANCE. */
export function isClusterInfo(columns: readonly string[]): boolean {
  const own = ['status_address', 'version', 'git_hash', 'start_time', 'uptime', 'server_id'];
  const isOwn = columns.length === 2 || own.some((column) => columns.includes(column));
  return isOwn && columns.includes('type') && columns.includes('instance');
}

export function isHardware(columns: readonly string[]): boolean {
  return ['type', 'instance', 'name', 'value'].every((column) => columns.includes(column));
}

export function readClusterInfo({ rows }: Table): Read {
  const nodes = rows.map(({ cells }): ImportedNode => {
    const node = nodeOf(cells);
    const port = Number(/:(\d+)$/.exec(cells.get('status_address') ?? '')?.[1]);
    const key = node.component === 'tiflash' ? 'flash_proxy_status_port' : 'status_port';
    const hasKey = ['tidb', 'tikv', 'tiproxy', 'tiflash'].includes(node.component);
    return hasKey && port > 0 ? { ...node, ports: { [key]: port } } : node;
  });
  // TiDB comes last, because its `server-version` setting can make it report any version.
  const versions = ['pd', 'tikv', 'tidb'].flatMap((type) =>
    rows
      .filter(({ cells }) => nodeOf(cells).component === type)
      .map(({ cells }) => versionOf(cellOf(cells, 'version'))),
  );
  return badInstance(rows) ?? found({ ...versions.find(({ version }) => version !== undefined), nodes });
}

/** Reads CLUSTER_HARDWARE. Returns undefined if no row is about cores, memory or disks, as in CLUSTER_LOAD. */
export function readHardware({ rows }: Table): Read {
  const nodes = new Map<string, ImportedNode>();
  const paths = new Map<string, string>();
  const device = (cells: Row) => `${cells.get('instance')} ${cells.get('device_name')}`;
  for (const { cells } of rows) {
    if (cells.get('name') === 'path') paths.set(device(cells), cells.get('value') ?? '');
  }
  for (const { cells } of rows) {
    const value = numberOf(cells, 'value');
    const [name, type] = [cells.get('name'), cells.get('device_type')];
    const node = nodes.get(cells.get('instance') ?? '') ?? nodeOf(cells);
    if (value === undefined || value <= 0) continue;
    if (name === 'cpu-logical-cores') nodes.set(node.address, { ...node, cores: value });
    if (name === 'cpu-physical-cores') nodes.set(node.address, { ...node, physicalCores: value });
    if (name === 'capacity' && (type ?? 'memory') === 'memory')
      nodes.set(node.address, { ...node, memoryBytes: value });
    if (name === 'total' && (type === 'disk' || (type === undefined && paths.has(device(cells))))) {
      const path = paths.get(device(cells)) ?? cells.get('device_name') ?? '';
      nodes.set(node.address, { ...node, disks: [...(node.disks ?? []), { path, bytes: value }] });
    }
  }
  return nodes.size === 0 ? undefined : (badInstance(rows) ?? found({ nodes: [...nodes.values()] }));
}

function nodeOf(cells: Row): ImportedNode {
  return { component: componentOf(cells.get('type') ?? ''), address: cells.get('instance') ?? '' };
}

function badInstance(rows: Table['rows']): Read {
  const bad = rows.find(({ cells }) => !isAddress(nodeOf(cells).address));
  return (
    bad &&
    refused(message(messages.badValue, { column: 'INSTANCE', value: nodeOf(bad.cells).address }), bad.line)
  );
}
