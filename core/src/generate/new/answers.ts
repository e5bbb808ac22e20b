/** Parses the answers to the questions about a new cluster. */

import { type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { refused } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { isNameFor } from '../../workspace/names';
import { type Names, platforms, replicas, type Survival, survivals, type Wishes } from './wishes';

/** The typed or chosen answers, by the name of the question. A missing answer has yet to be asked for. */
export type Answers = Readonly<Partial<Record<keyof Wishes, string>>>;

/** The most machines that `new` lays out. Larger clusters are not designed by hand. */
export const machinesMost = 300;
const zonesMost = 9;

const messages = {
  platform: tr('Answer tiup or kubernetes.'),
  survive: tr('Answer zone, machine or nothing.'),
  number: tr('“{text}” is not a number from 1 to {most}.'),
  address: tr('“{text}” is not an address of a machine.'),
  zone: tr('“{text}” is not a name for a zone: use letters, digits, “-”, “_” and “.”.'),
  twice: tr('{text} occurs twice.'),
  moreZones: tr('{machines} machines cannot be in {zones} zones.'),
  fewZones: tr(
    'To lose a zone and keep serving takes three zones: of two, one always holds two of the three copies. With {zones} the cluster can survive the loss of a machine.',
  ),
  fewMachines: tr(
    'To lose a machine and keep serving takes three machines. With {machines} the cluster is good to try things out.',
  ),
  data: tr('“{text}” is not an amount of data. Write it like 500 GB.'),
};

export function readPlatform(text: string): Result<Wishes['platform']> {
  const value = platforms.find((platform) => platform === text.trim().toLowerCase());
  return value === undefined ? refused(messages.platform) : { ok: true, result: value };
}

/**
 * Parses a number of machines, or a list of addresses. Kubernetes accepts only a number, because Nodes have their own
 * names.
 */
export function readMachines(text: string, platform: Wishes['platform']): Result<Names> {
  const isName = (name: string) =>
    platform === 'tiup' && isNameFor('host', name) && /[A-Za-z:]|\d+\.\d+\.\d+\.\d+/.test(name);
  const wrong = platform === 'tiup' ? messages.address : messages.number;
  return readNames(text, { most: machinesMost, isName, wrong });
}

export function readZones(text: string, machines: Names): Result<Names> {
  const isName = (name: string) => isNameFor('label-value', name);
  const read = readNames(text, { most: zonesMost, isName, wrong: messages.zone });
  if (!read.ok || read.result.count <= machines.count) return read;
  return refused(messages.moreZones, { machines: machines.count, zones: read.result.count });
}

interface NameKind {
  readonly most: number;
  readonly isName: (text: string) => boolean;
  readonly wrong: Template;
}

function readNames(text: string, { most, isName, wrong }: NameKind): Result<Names> {
  const given = text.split(/[\s,;，；、]+/).filter((name) => name !== '');
  const [first = ''] = given;
  if (given.length < 2 && !/[A-Za-z.:]/.test(first)) {
    const count = /^\d{1,4}$/.test(first) ? Number(first) : 0;
    return count < 1 || count > most
      ? refused(messages.number, { text: first, most })
      : { ok: true, result: { count } };
  }
  const odd = given.find((name) => !isName(name));
  if (odd !== undefined) return refused(wrong, { text: odd, most });
  const twice = given.find((name, at) => given.indexOf(name) !== at);
  if (twice !== undefined) return refused(messages.twice, { text: twice });
  if (given.length > most) return refused(messages.number, { text: given.length, most });
  return { ok: true, result: { count: given.length, given } };
}

/** Parses the failure to survive. Refuses one that these machines and zones cannot survive, and says what they can. */
export function readSurvival(text: string, machines: Names, zones: Names): Result<Survival> {
  const value = survivals.find((survival) => survival === text.trim().toLowerCase());
  if (value === undefined) return refused(messages.survive);
  if (value !== 'nothing' && machines.count < replicas) {
    return refused(messages.fewMachines, { machines: machines.count });
  }
  if (value === 'zone' && zones.count < replicas) return refused(messages.fewZones, { zones: zones.count });
  // With three machines, surviving the loss of one costs nothing extra.
  return { ok: true, result: value === 'nothing' && machines.count >= replicas ? 'machine' : value };
}

/** Checks an amount of data, and returns it as written, for the plan. */
export function readData(text: string): Result<string> {
  const read = parseQuantity(text, 'bytes');
  const isAmount = read.ok && read.value.mid > 0 && read.value.mid <= 1e18;
  return isAmount ? { ok: true, result: text.trim() } : refusedData(text);
}

/** Returns the refusal for a text that is not an amount of data. */
export function refusedData(text: string): Result<never> {
  return refused(messages.data, { text });
}
