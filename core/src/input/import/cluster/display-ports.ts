/**
 * Names the ports in the column Ports of `tiup cluster display`. Source: TiUP, pkg/cluster/spec, `Instances` of each
 * component.
 */

import { sum } from '../../../base/collections/sum';
import type { Role } from '../../cluster/cluster';
import { tiflashServers } from '../../schemas/tiup/storage-sections';
import type { ImportedNode, Inventory, Ports } from '../inventory';

/** The keys of the ports after the first. The other components list one port. */
const otherPorts: Partial<Record<Role, readonly string[]>> = {
  pd: ['peer_port'],
  tidb: ['status_port'],
  tikv: ['status_port'],
  tiproxy: ['status_port'],
  alertmanager: ['cluster_port'],
};

const tiflashKeys = ['flash_service_port', 'flash_proxy_port', 'flash_proxy_status_port', 'metrics_port'];
/** The order of TiFlash's ports since TiUP v1.16.1, and before it. The output does not name TiUP's version. */
const [httpLast, httpSecond] = [
  [...tiflashKeys, 'http_port'],
  ['http_port', ...tiflashKeys],
];

/** Since TiUP v1.16.3, these ports are listed between Prometheus's own port and `ng_port`. */
const exporterKeys = ['blackbox_exporter_port', 'node_exporter_port'];

export interface ListedPorts {
  readonly component: Role;
  /** The ports in the column's order, with the node's main port first. */
  readonly numbers: readonly number[];
}

interface NamedPorts extends Pick<Inventory, 'exporterPorts'> {
  /** The named ports of each row, in the order of the rows. */
  readonly ofRows: readonly Pick<ImportedNode, 'ports' | 'portsOtherwise'>[];
}

/** Names the ports of all rows of one output. One TiUP version printed them, so all TiFlash rows use the same order. */
export function namePorts(rows: readonly ListedPorts[]): NamedPorts {
  const withHttp = rows.filter(
    ({ component, numbers }) => component === 'tiflash' && numbers.length > httpLast.length,
  );
  const oddity = (keys: readonly string[]) =>
    sum(withHttp.map(({ numbers }) => distanceFromDefaults(numbers, keys)));
  const [likely, unlikely] =
    oddity(httpSecond) < oddity(httpLast) ? [httpSecond, httpLast] : [httpLast, httpSecond];
  const ofRows = rows.map((row) => {
    if (withHttp.includes(row))
      return { ports: named(row.numbers, likely), portsOtherwise: named(row.numbers, unlikely) };
    const ports = named(row.numbers, keysOf(row));
    return Object.keys(ports).length === 0 ? {} : { ports };
  });
  const prometheus = rows.find(listsExporters);
  return { ofRows, ...(prometheus && { exporterPorts: named(prometheus.numbers, exporterKeys) }) };
}

function listsExporters({ component, numbers }: ListedPorts): boolean {
  return component === 'monitoring' && numbers.length > exporterKeys.length;
}

/** Returns the key of each port after the first. Undefined marks an exporter's port, which is not the node's own. */
function keysOf(row: ListedPorts): readonly (string | undefined)[] {
  if (row.component === 'monitoring')
    return listsExporters(row) ? [undefined, undefined, 'ng_port'] : ['ng_port'];
  return row.component === 'tiflash' ? tiflashKeys : (otherPorts[row.component] ?? []);
}

function named(numbers: readonly number[], keys: readonly (string | undefined)[]): Ports {
  return Object.fromEntries(
    keys.flatMap((key, index) => {
      const port = numbers[index + 1];
      return key !== undefined && port ? [[key, port]] : [];
    }),
  );
}

/** The cap on a port's distance from its default. A larger distance is no further evidence against a key. */
const far = 100;

/**
 * Returns how far TiFlash's ports are from their defaults in this order of keys. A common offset or a leading digit
 * is free.
 */
function distanceFromDefaults(numbers: readonly number[], keys: readonly string[]): number {
  const [moved = 0, ...offsets] = ['tcp_port', ...keys].map(
    (key, index) =>
      (numbers[index] ?? 0) - Number(tiflashServers.fields.find(({ name }) => name === key)?.fallback),
  );
  const fromThousands = (offset: number) => Math.abs(offset - 1000 * Math.round(offset / 1000));
  return sum(offsets.map((offset) => Math.min(far, fromThousands(offset), Math.abs(offset - moved))));
}
