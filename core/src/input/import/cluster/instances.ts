/** Reads information_schema.CLUSTER_INFO and CLUSTER_HARDWARE, which identify an instance by TYPE and INSTANCE. */

import { message } from '../../../base/messages/message';
import type { ImportedNode, InventoryResult } from '../inventory';
import { componentOf, isAddress, versionOf } from '../node';
import { cellOf, numberOf, type PastedTable } from '../tables/table';
import { importedResult, importProblem, type TerminalRow } from '../terminal/block';
import { messages } from '../terminal/messages';

/** Returns whether the columns are those of CLUSTER_INFO. Other tables, such as CLUSTER_LOG, also have TYPE and INSTANCE. */
export function isClusterInfo(columns: readonly string[]): boolean {
  const distinctiveColumns = ['status_address', 'version', 'git_hash', 'start_time', 'uptime', 'server_id'];
  // A query that selects only TYPE and INSTANCE is accepted too.
  const isDistinctive = columns.length === 2 || distinctiveColumns.some((column) => columns.includes(column));
  return isDistinctive && columns.includes('type') && columns.includes('instance');
}

export function isHardware(columns: readonly string[]): boolean {
  return ['type', 'instance', 'name', 'value'].every((column) => columns.includes(column));
}

export function readClusterInfo({ rows }: PastedTable): InventoryResult {
  const nodes = rows.map(({ cells }): ImportedNode => {
    const node = nodeOf(cells);
    const port = Number(/:(\d+)$/.exec(cells.get('status_address') ?? '')?.[1]);
    const statusPortKey = node.component === 'tiflash' ? 'flash_proxy_status_port' : 'status_port';
    const hasStatusPort = ['tidb', 'tikv', 'tiproxy', 'tiflash'].includes(node.component);
    return hasStatusPort && port > 0 ? { ...node, ports: { [statusPortKey]: port } } : node;
  });
  // The first version found is used. TiDB comes last, because its `server-version` setting can make it report any
  // version.
  const versions = ['pd', 'tikv', 'tidb'].flatMap((type) =>
    rows
      .filter(({ cells }) => nodeOf(cells).component === type)
      .map(({ cells }) => versionOf(cellOf(cells, 'version'))),
  );
  return (
    refuseBadAddress(rows) ??
    importedResult({ ...versions.find(({ version }) => version !== undefined), nodes })
  );
}

/**
 * Reads CLUSTER_HARDWARE, which has one row for each property of a device. CLUSTER_LOAD has the same columns, so this
 * returns undefined unless some row gives the cores, the memory or a disk's size.
 */
export function readHardware({ rows }: PastedTable): InventoryResult {
  const nodes = new Map<string, ImportedNode>();
  const mountPathByDevice = new Map<string, string>();
  const deviceKey = (cells: TerminalRow) => `${cells.get('instance')} ${cells.get('device_name')}`;
  for (const { cells } of rows) {
    if (cells.get('name') === 'path') mountPathByDevice.set(deviceKey(cells), cells.get('value') ?? '');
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
    if (
      name === 'total' &&
      (type === 'disk' || (type === undefined && mountPathByDevice.has(deviceKey(cells))))
    ) {
      const path = mountPathByDevice.get(deviceKey(cells)) ?? cells.get('device_name') ?? '';
      nodes.set(node.address, { ...node, disks: [...(node.disks ?? []), { path, bytes: value }] });
    }
  }
  return nodes.size === 0
    ? undefined
    : (refuseBadAddress(rows) ?? importedResult({ nodes: [...nodes.values()] }));
}

function nodeOf(cells: TerminalRow): ImportedNode {
  return { component: componentOf(cells.get('type') ?? ''), address: cells.get('instance') ?? '' };
}

/** Returns a problem for the first row whose INSTANCE is not `HOST:PORT`, or undefined if all rows are valid. */
function refuseBadAddress(rows: PastedTable['rows']): InventoryResult {
  const badRow = rows.find(({ cells }) => !isAddress(nodeOf(cells).address));
  return (
    badRow &&
    importProblem(
      message(messages.badValue, { column: 'INSTANCE', value: nodeOf(badRow.cells).address }),
      badRow.line,
    )
  );
}
