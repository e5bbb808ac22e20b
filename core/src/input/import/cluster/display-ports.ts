/**
 * Names the port numbers in the "Ports" column of `tiup cluster display`. Each name is a topology key, such as
 * `status_port`. Source: TiUP, pkg/cluster/spec, `Instances` of each component.
 */

import { sum } from '../../../base/collections/sum';
import type { Role } from '../../cluster/cluster';
import { tiflashServers } from '../../schemas/tiup/storage-sections';
import type { ImportedNode, Inventory, Ports } from '../inventory';

/**
 * A row lists the main port first. These are the keys of the ports that follow it. TiFlash and Prometheus are handled
 * below, and all other components list only their main port.
 */
const otherPortKeys: Partial<Record<Role, readonly string[]>> = {
  pd: ['peer_port'],
  tidb: ['status_port'],
  tikv: ['status_port'],
  tiproxy: ['status_port'],
  alertmanager: ['cluster_port'],
};

/** The keys of TiFlash's ports after the first, without `http_port`, which is not always listed. */
const tiflashKeys = ['flash_service_port', 'flash_proxy_port', 'flash_proxy_status_port', 'metrics_port'];
/**
 * The two possible orders of TiFlash's ports if `http_port` is listed. That port is last since TiUP v1.16.1, and
 * second in older versions. The output does not name TiUP's version, so the order must be guessed.
 */
const [httpLastKeys, httpSecondKeys] = [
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
  readonly portsByRow: readonly Pick<ImportedNode, 'ports' | 'alternativePorts'>[];
}

/** Names the ports of all rows of one output. One TiUP version printed them, so all TiFlash rows use the same order. */
export function namePorts(rows: readonly ListedPorts[]): NamedPorts {
  const rowsWithHttpPort = rows.filter(
    ({ component, numbers }) => component === 'tiflash' && numbers.length > httpLastKeys.length,
  );
  // Choose the order that puts TiFlash's ports closest to their defaults.
  const totalDistance = (keys: readonly string[]) =>
    sum(rowsWithHttpPort.map(({ numbers }) => distanceFromDefaults(numbers, keys)));
  const [likelyKeys, unlikelyKeys] =
    totalDistance(httpSecondKeys) < totalDistance(httpLastKeys)
      ? [httpSecondKeys, httpLastKeys]
      : [httpLastKeys, httpSecondKeys];
  const portsByRow = rows.map((row) => {
    if (rowsWithHttpPort.includes(row))
      return {
        ports: portsByKey(row.numbers, likelyKeys),
        alternativePorts: portsByKey(row.numbers, unlikelyKeys),
      };
    const ports = portsByKey(row.numbers, keysOf(row));
    return Object.keys(ports).length === 0 ? {} : { ports };
  });
  const prometheus = rows.find(listsExporters);
  return {
    portsByRow,
    ...(prometheus && { exporterPorts: portsByKey(prometheus.numbers, exporterKeys) }),
  };
}

function listsExporters({ component, numbers }: ListedPorts): boolean {
  return component === 'monitoring' && numbers.length > exporterKeys.length;
}

/** Returns the key of each port after the first. Undefined marks an exporter's port, which is not the node's own. */
function keysOf(row: ListedPorts): readonly (string | undefined)[] {
  if (row.component === 'monitoring')
    return listsExporters(row) ? [undefined, undefined, 'ng_port'] : ['ng_port'];
  return row.component === 'tiflash' ? tiflashKeys : (otherPortKeys[row.component] ?? []);
}

/** Pairs the ports after the first with `keys`. */
function portsByKey(numbers: readonly number[], keys: readonly (string | undefined)[]): Ports {
  return Object.fromEntries(
    keys.flatMap((key, index) => {
      const port = numbers[index + 1];
      return key !== undefined && port ? [[key, port]] : [];
    }),
  );
}

/** The cap on a port's distance from its default. All ports that are further away count as equally unlikely. */
const maxDistance = 100;

/**
 * Returns how far TiFlash's ports are from their defaults, assuming that they are in the order of `keys`. A port has
 * the distance 0 if it differs from its default by whole thousands, or by the same amount as the first port.
 */
function distanceFromDefaults(numbers: readonly number[], keys: readonly string[]): number {
  const [firstPortOffset = 0, ...offsets] = ['tcp_port', ...keys].map(
    (key, index) =>
      (numbers[index] ?? 0) - Number(tiflashServers.fields.find(({ name }) => name === key)?.fallback),
  );
  const distanceFromThousands = (offset: number) => Math.abs(offset - 1000 * Math.round(offset / 1000));
  return sum(
    offsets.map((offset) =>
      Math.min(maxDistance, distanceFromThousands(offset), Math.abs(offset - firstPortOffset)),
    ),
  );
}
