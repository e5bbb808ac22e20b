/** Chooses the ports of an imported topology. The cluster is running, so a guessed port must not collide with any other. */

import { groupBy } from '../../base/collections/maps';
import type { ImportedNode, Ports } from '../../input/import/inventory';
import type { TopologyField } from '../../input/schemas/tiup/field';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { sectionOfRole } from '../../input/schemas/tiup/topology';
import { hostAndPort, hostOf, tiflashPorts } from './merge';

/**
 * The ports to write for the monitoring exporters and for each node, keyed by TiUP field such as `status_port`. Default
 * ports are omitted.
 */
export interface WrittenPorts {
  readonly exporters: Ports;
  readonly byNode: ReadonlyMap<ImportedNode, Ports>;
}

const [lowestPort, highestPort] = [1024, 65_535];

export function writtenPorts(nodes: readonly ImportedNode[], exporterPorts: Ports = {}): WrittenPorts {
  // The exporters run on every machine, so their ports must be free on all machines.
  const takenOnAnyMachine = new Set(nodes.flatMap(portsInUse));
  const exporters = Object.fromEntries(
    monitored.fields
      .filter(({ type }) => type === 'port')
      .map(({ name, fallback }) => [
        name,
        takeFree(exporterPorts[name] ?? Number(fallback), takenOnAnyMachine),
      ]),
  );
  const machines = [...groupBy(nodes, hostOf).values()];
  const ofNode = machines.flatMap((processes) => {
    const taken = new Set([...processes.flatMap(portsInUse), ...Object.values(exporters)]);
    return processes.map((node) => [node, portsOf(node, taken)] as const);
  });
  return { exporters: withoutDefaults(exporters, monitored.fields), byNode: new Map(ofNode) };
}

/** Returns the known ports of a node by TiUP's keys, with the port of its address first. */
function knownPorts(node: ImportedNode): Ports {
  const { component, address, ports = {} } = node;
  const { port } = hostAndPort(address);
  const service = ports.flash_service_port;
  // TiUP lists a TiFlash by its TCP port, whereas PD and SQL list it by its service port.
  const hasServicePortInAddress =
    component === 'tiflash' && (service === undefined ? port !== tiflashPorts.tcp : port === service);
  const key = hasServicePortInAddress
    ? 'flash_service_port'
    : (sectionOfRole(node.component)?.mainPort ?? 'port');
  return { ...(port !== undefined && { [key]: port }), ...ports };
}

/**
 * Returns the known ports except TiFlash's `http_port`. TiUP lists that port even if it is unused, so another process
 * may have it.
 */
function portsInUse(node: ImportedNode): number[] {
  const { http_port: _, ...others } = knownPorts(node);
  return Object.values(others);
}

/**
 * Returns a node's non-default ports. Unknown ports are guessed and added to `taken`. The guess applies the same offset
 * from the default as the first known port has: with 20161 instead of 20160, it is 20181 instead of 20180. If the guess
 * is taken, the next free port is used.
 */
function portsOf(node: ImportedNode, taken: Set<number>): Ports {
  const { mainPort = 'port', ports: keys = [], fields = [] } = sectionOfRole(node.component) ?? {};
  const known = knownPorts(node);
  // Without any known port, use the main port with its default, which gives an offset of 0.
  const [[firstKnownKey, port] = [mainPort, defaultOf(fields, mainPort)]] = Object.entries(known);
  const offset = port - defaultOf(fields, firstKnownKey);
  const portOf = (key: string) => {
    const knownPort = known[key];
    if (knownPort !== undefined) return key === 'http_port' ? takeFree(knownPort, taken) : knownPort;
    return key === 'ng_port' ? takeDisabledPort(taken) : takeFree(defaultOf(fields, key) + offset, taken);
  };
  const portEntries = [...new Set([mainPort, ...keys])].map((key) => [key, portOf(key)]);
  return withoutDefaults(Object.fromEntries(portEntries), fields);
}

/** Returns the first free port from `wanted` upwards, and adds it to `taken`. */
function takeFree(wanted: number, taken: Set<number>): number {
  let port = wanted > 0 && wanted <= highestPort ? wanted : lowestPort;
  while (taken.has(port)) port = port === highestPort ? lowestPort : port + 1;
  taken.add(port);
  return port;
}

/**
 * Returns an unused value of 0 or below, which disables Prometheus's `ng_port`. TiUP checks these values for
 * collisions too.
 */
function takeDisabledPort(taken: Set<number>): number {
  let port = 0;
  while (taken.has(port)) port--;
  taken.add(port);
  return port;
}

function defaultOf(fields: readonly TopologyField[], key: string): number {
  return Number(fields.find(({ name }) => name === key)?.fallback ?? 0);
}

function withoutDefaults(ports: Ports, fields: readonly TopologyField[]): Ports {
  return Object.fromEntries(Object.entries(ports).filter(([key, port]) => port !== defaultOf(fields, key)));
}
