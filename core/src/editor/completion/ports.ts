/** Offers ports that no instance on the machine uses, explicitly or by default. */

import { idOf, numberOf } from '../../input/formats/tiup/effective';
import type { ServerSection, TopologyField } from '../../input/schemas/tiup/field';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { defaultPorts } from '../../input/schemas/tiup/topology';
import { type CursorContext, monitoredValues, othersOnHost, valuesAtCursor } from '../context/context';
import { formatMessage } from '../context/messages';
import { type CompletionOffer, valueOffer } from './offer';

const maxPort = 65_535;
/**
 * A shift is the amount added to a default port: 20162 is 20160 shifted by 2. Only shifts below this limit are tried,
 * because no machine has this many instances of one component.
 */
const maxShift = 1000;

/** Returns the ports in use on a machine, each with the name of what listens on it. */
export function takenPorts(context: CursorContext, host: string): ReadonlyMap<number, string> {
  const taken = new Map<number, string>();
  for (const instance of othersOnHost(context, host)) {
    for (const field of instance.section.ports) {
      const port = numberOf(instance.values, field);
      if (port > 0) taken.set(port, `${instance.section.component} ${idOf(instance)}`);
    }
  }
  // The exporters of the `monitored` section run on every machine.
  const monitoredSettings = monitoredValues(context);
  for (const { name, type, fallback } of monitored.fields) {
    const port = monitoredSettings[name] ?? fallback;
    if (type === 'port' && typeof port === 'number') taken.set(port, 'monitored');
  }
  return taken;
}

/** Returns the smallest shift of the default ports at which all ports of a new instance are free. */
function smallestFreeShift(context: CursorContext, server: ServerSection, host: string): number {
  const taken = takenPorts(context, host);
  for (let shift = 0; shift < maxShift; shift++) {
    const isFree = portFields(server).every(({ fallback }) => isPortFree(fallback + shift, fallback, taken));
    if (isFree) return shift;
  }
  return 0;
}

/** A field for a port. `fallback` is its default. */
export interface PortField extends TopologyField {
  readonly fallback: number;
}

/** Returns the port fields of a section that have a default and are not deprecated. */
export function portFields(server: ServerSection): PortField[] {
  return server.fields.flatMap((field) => {
    const { fallback, deprecated } = field;
    const isPort = field.type === 'port' && typeof fallback === 'number' && deprecated === undefined;
    return isPort ? [{ ...field, fallback }] : [];
  });
}

/** Returns the default of the port that identifies an instance of the section. */
export function defaultMainPort(server: ServerSection): number {
  return portFields(server).find(({ name }) => name === server.mainPort)?.fallback ?? 0;
}

/** Returns true if a port is free. The default ports of all components count as taken, except `defaultPort` itself. */
function isPortFree(port: number, defaultPort: number, taken: ReadonlyMap<number, string>): boolean {
  return port <= maxPort && !taken.has(port) && (port === defaultPort || !defaultPorts.has(port));
}

/** Offers up to three free ports. If the instance's other ports are shifted, the port with the same shift comes first. */
export function portOffers(
  context: CursorContext,
  server: ServerSection,
  field: TopologyField,
): CompletionOffer[] {
  const { fallback: defaultPort } = field;
  if (typeof defaultPort !== 'number') return [];
  const instanceValues = valuesAtCursor(context);
  const host = instanceValues.get('host') ?? '';
  const taken = new Map(takenPorts(context, host));
  // The instance's own other ports are taken too, whether they are written or left at their defaults.
  for (const portField of portFields(server)) {
    const writtenPort = Number(instanceValues.get(portField.name));
    if (portField.name !== field.name)
      taken.set(writtenPort > 0 ? writtenPort : portField.fallback, portField.name);
  }
  const shiftsOfOtherPorts = portFields(server)
    .map((portField) => Number(instanceValues.get(portField.name)) - portField.fallback)
    .filter((shift) => shift > 0 && shift < maxShift);
  const candidates = [...shiftsOfOtherPorts, smallestFreeShift(context, server, host)].map(
    (shift) => defaultPort + shift,
  );
  // Add the default port and the ports after it as further candidates.
  for (let port = defaultPort; candidates.length < 8 && port < defaultPort + maxShift; port++)
    candidates.push(port);
  const free = [...new Set(candidates)].filter((port) => isPortFree(port, defaultPort, taken)).slice(0, 3);
  return free.map((port) => {
    const messageKey = host === '' ? 'port' : port === defaultPort ? 'freeDefault' : 'free';
    return valueOffer(String(port), formatMessage(messageKey, context.language, { host }));
  });
}
