/** Chooses the ports of an imported topology. The cluster is running, so a guessed port must not collide with any other. */

import { groupBy } from '../../base/collections/maps';
import type { ImportedNode, Ports } from '../../input/import/inventory';
import type { Field } from '../../input/schemas/tiup/field';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { sectionOfRole } from '../../input/schemas/tiup/topology';
import { hostAndPort, hostOf, tiflashPorts } from './merge';

/** Ports by TiUP's keys. Ports that have their default value are omitted. */
export interface WrittenPorts {
  readonly exporters: Ports;
  readonly ofNode: ReadonlyMap<ImportedNode, Ports>;
}

const [lowestPort, highestPort] = [1024, 65_535];

export function writtenPorts(nodes: readonly ImportedNode[], exporterPorts: Ports = {}): WrittenPorts {
  // The exporters run on every machine.
  const anywhere = new Set(nodes.flatMap(portsInUse));
  const exporters = Object.fromEntries(
    monitored.fields
      .filter(({ type }) => type === 'port')
      .map(({ name, fallback }) => [name, takeFree(exporterPorts[name] ?? Number(fallback), anywhere)]),
  );
  const machines = [...groupBy(nodes, hostOf).values()];
  const ofNode = machines.flatMap((processes) => {
    const taken = new Set([...processes.flatMap(portsInUse), ...Object.values(exporters)]);
    return processes.map((node) => [node, portsOf(node, taken)] as const);
  });
  return { exporters: withoutDefaults(exporters, monitored.fields), ofNode: new Map(ofNode) };
}

/** Returns the known ports of a node, with the port of its address first. */
function knownPorts(node: ImportedNode): Ports {
  const { component, address, ports = {} } = node;
  const { port } = hostAndPort(address);
  const service = ports.flash_service_port;
  const isService =
    component === 'tiflash' && (service === undefined ? port !== tiflashPorts.tcp : port === service);
  const key = isService ? 'flash_service_port' : (sectionOfRole(node.component)?.mainPort ?? 'port');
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
 * Returns all ports of a node. An unknown port is guessed at the same offset from its default as the known port, or
 * at the next free port.
 */
function portsOf(node: ImportedNode, taken: Set<number>): Ports {
  const { mainPort = 'port', ports: keys = [], fields = [] } = sectionOfRole(node.component) ?? {};
  const known = knownPorts(node);
  const [[named, port] = [mainPort, defaultOf(fields, mainPort)]] = Object.entries(known);
  const offset = port - defaultOf(fields, named);
  const portOf = (key: string) => {
    const given = known[key];
    if (given !== undefined) return key === 'http_port' ? takeFree(given, taken) : given;
    return key === 'ng_port' ? takeOff(taken) : takeFree(defaultOf(fields, key) + offset, taken);
  };
  const all = [...new Set([mainPort, ...keys])].map((key) => [key, portOf(key)]);
  return withoutDefaults(Object.fromEntries(all), fields);
}

function takeFree(wanted: number, taken: Set<number>): number {
  let port = wanted > 0 && wanted <= highestPort ? wanted : lowestPort;
  while (taken.has(port)) port = port === highestPort ? lowestPort : port + 1;
  taken.add(port);
  return port;
}

/** Returns an unused value of 0 or below, which disables `ng_port`. TiUP checks these values for collisions too. */
function takeOff(taken: Set<number>): number {
  let port = 0;
  while (taken.has(port)) port--;
  taken.add(port);
  return port;
}

function defaultOf(fields: readonly Field[], key: string): number {
  return Number(fields.find(({ name }) => name === key)?.fallback ?? 0);
}

function withoutDefaults(ports: Ports, fields: readonly Field[]): Ports {
  return Object.fromEntries(Object.entries(ports).filter(([key, port]) => port !== defaultOf(fields, key)));
}
