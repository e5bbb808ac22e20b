/** Parses the answers to the questions about a new cluster. */

import { type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { refused } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { problemMessage } from '../../input/formats/schema/amount';
import { isValidNameFor } from '../../workspace/names';
import {
  type CountOrNames,
  defaultCopies,
  platforms,
  type StarterRequirements,
  type SurvivalWish,
  survivals,
} from './wishes';

/** The typed or chosen answers, by the name of the question. A missing answer has yet to be asked for. */
export type StarterAnswers = Readonly<
  Partial<Record<Exclude<keyof StarterRequirements, 'dataKind'> | 'data-kind', string>>
>;

/** The most machines that `new` lays out. Larger clusters are not designed by hand. */
export const maxStarterMachines = 300;
const maxZones = 9;

const messages = {
  platform: tr('Answer tiup or kubernetes.'),
  survive: tr('Answer zone, machine or nothing.'),
  number: tr('“{text}” is not a number from 1 to {most}.'),
  address: tr('“{text}” is not an address of a machine.'),
  zone: tr('“{text}” is not a name for a zone: use letters, digits, “-”, “_” and “.”.'),
  twice: tr('{text} occurs twice.'),
  moreZones: tr('{machines} machines cannot be in {zones} zones.'),
  fewZones: tr(
    'To lose a zone and keep serving takes three zones: with two, one always holds two of the three replicas. With {zones} the cluster can survive the loss of a machine.',
  ),
  fewMachines: tr(
    'To lose a machine and keep serving takes three machines. With {machines} the cluster is good to try things out.',
  ),
  data: tr('“{text}” is not an amount of data. Write it like 500 GB.'),
};

export function readPlatform(text: string): Result<StarterRequirements['platform']> {
  const knownPlatform = platforms.find((platform) => platform === text.trim().toLowerCase());
  return knownPlatform === undefined ? refused(messages.platform) : { ok: true, result: knownPlatform };
}

/**
 * Parses a number of machines, or a list of addresses. Kubernetes accepts only a number, because Nodes have their own
 * names.
 */
export function readMachines(text: string, platform: StarterRequirements['platform']): Result<CountOrNames> {
  const isName = (name: string) =>
    platform === 'tiup' && isValidNameFor('host', name) && /[A-Za-z:]|\d+\.\d+\.\d+\.\d+/.test(name);
  const invalidName = platform === 'tiup' ? messages.address : messages.number;
  return readNames(text, { maxCount: maxStarterMachines, isName, invalidName });
}

/** Parses a number of zones, or a list of their names. Refuses more zones than machines. */
export function readZones(text: string, machines: CountOrNames): Result<CountOrNames> {
  const isName = (name: string) => isValidNameFor('label-value', name);
  const read = readNames(text, { maxCount: maxZones, isName, invalidName: messages.zone });
  if (!read.ok || read.result.count <= machines.count) return read;
  return refused(messages.moreZones, { machines: machines.count, zones: read.result.count });
}

/** The rules for one kind of names: how many there may be, which are valid, and the message for an invalid one. */
interface NameKind {
  readonly maxCount: number;
  readonly isName: (text: string) => boolean;
  readonly invalidName: Template;
}

/** Parses either a count or a list of names. A single word without a letter, a dot or a colon is read as a count. */
function readNames(text: string, { maxCount, isName, invalidName }: NameKind): Result<CountOrNames> {
  const names = text
    .normalize('NFKC')
    .split(/[\s,;，；、]+/)
    .filter((name) => name !== '');
  const [first = ''] = names;
  if (names.length < 2 && !/[A-Za-z.:]/.test(first)) {
    const count = /^\d{1,4}$/.test(first) ? Number(first) : 0;
    return count < 1 || count > maxCount
      ? refused(messages.number, { text: first, most: maxCount })
      : { ok: true, result: { count } };
  }
  const firstInvalid = names.find((name) => !isName(name));
  if (firstInvalid !== undefined) return refused(invalidName, { text: firstInvalid, most: maxCount });
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined) return refused(messages.twice, { text: duplicate });
  if (names.length > maxCount) return refused(messages.number, { text: names.length, most: maxCount });
  return { ok: true, result: { count: names.length, given: names } };
}

/**
 * Parses the failure to survive. If these machines and zones cannot survive it, the refusal says what they can
 * survive.
 */
export function readSurvival(
  text: string,
  machines: CountOrNames,
  zones: CountOrNames,
): Result<SurvivalWish> {
  const level = survivals.find((survival) => survival === text.trim().toLowerCase());
  if (level === undefined) return refused(messages.survive);
  if (level !== 'nothing' && machines.count < defaultCopies) {
    return refused(messages.fewMachines, { machines: machines.count });
  }
  if (level === 'zone' && zones.count < defaultCopies)
    return refused(messages.fewZones, { zones: zones.count });
  // With three machines, surviving the loss of one costs nothing extra, so `nothing` is raised to `machine`.
  return { ok: true, result: level === 'nothing' && machines.count >= defaultCopies ? 'machine' : level };
}

/** Checks an amount of data, and returns it in its standard spelling, for the plan. */
export function readData(text: string): Result<string> {
  const read = parseQuantity(text, 'bytes');
  const isAmount = read.ok && read.value.mid > 0 && read.value.mid <= 1e18;
  return isAmount ? { ok: true, result: read.spelling } : refusedData(text);
}

/** Returns the refusal for a text that is not an amount of data, with what it may mean. */
export function refusedData(text: string): Result<never> {
  const read = parseQuantity(text, 'bytes');
  return read.ok || read.problem.suggestions.length === 0
    ? refused(messages.data, { text })
    : { ok: false, problem: problemMessage(read.problem) };
}
