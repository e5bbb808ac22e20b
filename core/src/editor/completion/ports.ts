/** Offers ports that no instance on the machine uses, explicitly or by default. */

import { idOf, numberOf } from '../../input/formats/tiup/effective';
import type { Field, ServerSection } from '../../input/schemas/tiup/field';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { defaultPorts } from '../../input/schemas/tiup/topology';
import { type CursorContext, monitoredValues, othersOnHost, ownValues } from '../context/context';
import { formatMessage } from '../context/messages';
import { type Offer, valueOffer } from './offer';

const portMost = 65_535;
/** The largest offset from a default port that is tried. No machine has that many instances of a component. */
const shiftMost = 1000;

/** Returns the ports in use on a machine, each with the name of its user. */
export function takenPorts(context: CursorContext, host: string): ReadonlyMap<number, string> {
  const taken = new Map<number, string>();
  for (const instance of othersOnHost(context, host)) {
    for (const field of instance.section.ports) {
      const port = numberOf(instance.values, field);
      if (port > 0) taken.set(port, `${instance.section.component} ${idOf(instance)}`);
    }
  }
  const inForce = monitoredValues(context);
  for (const { name, type, fallback } of monitored.fields) {
    const port = inForce[name] ?? fallback;
    if (type === 'port' && typeof port === 'number') taken.set(port, 'monitored');
  }
  return taken;
}

/** Returns the smallest offset from the default ports at which all ports of a new instance are free. */
function portShift(context: CursorContext, server: ServerSection, host: string): number {
  const taken = takenPorts(context, host);
  for (let shift = 0; shift < shiftMost; shift++) {
    const isFree = portFields(server).every(({ fallback }) => isOpen(fallback + shift, fallback, taken));
    if (isFree) return shift;
  }
  return 0;
}

export interface PortField extends Field {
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

/** Returns true if a port is free. A port other than `fallback` must not be any component's default either. */
function isOpen(port: number, fallback: number, taken: ReadonlyMap<number, string>): boolean {
  return port <= portMost && !taken.has(port) && (port === fallback || !defaultPorts.has(port));
}

/** Offers up to three free ports. The port with the same offset as the instance's other ports comes first. */
export function portOffers(context: CursorContext, server: ServerSection, field: Field): Offer[] {
  const { fallback } = field;
  if (typeof fallback !== 'number') return [];
  const own = ownValues(context);
  const host = own.get('host') ?? '';
  const taken = new Map(takenPorts(context, host));
  for (const other of portFields(server)) {
    const written = Number(own.get(other.name));
    if (other.name !== field.name) taken.set(written > 0 ? written : other.fallback, other.name);
  }
  const shifts = portFields(server)
    .map((other) => Number(own.get(other.name)) - other.fallback)
    .filter((shift) => shift > 0 && shift < shiftMost);
  const wanted = [...shifts, portShift(context, server, host)].map((shift) => fallback + shift);
  for (let port = fallback; wanted.length < 8 && port < fallback + shiftMost; port++) wanted.push(port);
  const free = [...new Set(wanted)].filter((port) => isOpen(port, fallback, taken)).slice(0, 3);
  return free.map((port) => {
    const word = host === '' ? 'port' : port === fallback ? 'freeDefault' : 'free';
    return valueOffer(String(port), formatMessage(word, context.language, { host }));
  });
}
