/** Answers to the questions about a new cluster, read one by one. */

import { type Message, message, type Template } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { isNameFor } from '../../workspace/names';
import { type Names, platforms, replicas, type Survival, survivals, type Wishes } from './wishes';

/** By the name of the question, as typed or chosen; what is not there is still to be asked. */
export type Answers = Readonly<Partial<Record<keyof Wishes, string>>>;

/** More are not made up by hand. */
export const machinesMost = 300;
const zonesMost = 9;

const messages = {
  platform: { en: 'Answer tiup or kubernetes.', 'zh-cn': '请回答 tiup 或 kubernetes。' },
  survive: { en: 'Answer zone, machine or nothing.', 'zh-cn': '请回答 zone、machine 或 nothing。' },
  number: {
    en: '“{text}” is not a number from 1 to {most}.',
    'zh-cn': '“{text}”不是 1 到 {most} 的整数。',
  },
  address: { en: '“{text}” is not an address of a machine.', 'zh-cn': '“{text}”不是机器地址。' },
  zone: {
    en: '“{text}” is not a name for a zone: use letters, digits, “-”, “_” and “.”.',
    'zh-cn': '“{text}”不能用作可用区名称：只能使用字母、数字、“-”、“_”和“.”。',
  },
  twice: { en: '{text} occurs twice.', 'zh-cn': '{text} 出现了两次。' },
  moreZones: {
    en: '{machines} machines cannot be in {zones} zones.',
    'zh-cn': '{machines} 台机器无法分布在 {zones} 个可用区。',
  },
  fewZones: {
    en: 'To lose a zone and keep serving takes three zones: of two, one always holds two of the three copies. With {zones} the cluster can survive the loss of a machine.',
    'zh-cn':
      '要在失去一个可用区后继续服务，需要三个可用区：只有两个时，必有一个持有三个副本中的两个。{zones} 个可用区的集群可承受单台机器故障。',
  },
  fewMachines: {
    en: 'To lose a machine and keep serving takes three machines. With {machines} the cluster is good to try things out.',
    'zh-cn': '要在失去一台机器后继续服务，需要三台机器。{machines} 台机器的集群适合试用。',
  },
  data: {
    en: '“{text}” is not an amount of data. Write it like 500 GB.',
    'zh-cn': '“{text}”不是数据量。请写成 500 GB 的形式。',
  },
} satisfies Readonly<Record<string, Template>>;

function refused(template: Template, args: Message['args'] = {}): Result<never> {
  return { ok: false, problem: message(template, args) };
}

export function readPlatform(text: string): Result<Wishes['platform']> {
  const value = platforms.find((platform) => platform === text.trim().toLowerCase());
  return value === undefined ? refused(messages.platform) : { ok: true, result: value };
}

/** A number, or the addresses themselves; on Kubernetes the Nodes have names of their own. */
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

/** What so many machines and zones cannot survive is refused, with what they can. */
export function readSurvival(text: string, machines: Names, zones: Names): Result<Survival> {
  const value = survivals.find((survival) => survival === text.trim().toLowerCase());
  if (value === undefined) return refused(messages.survive);
  if (value !== 'nothing' && machines.count < replicas) {
    return refused(messages.fewMachines, { machines: machines.count });
  }
  if (value === 'zone' && zones.count < replicas) return refused(messages.fewZones, { zones: zones.count });
  // With three machines the loss of one is borne at no further cost.
  return { ok: true, result: value === 'nothing' && machines.count >= replicas ? 'machine' : value };
}

/** Kept as it is written, for the plan. */
export function readData(text: string): Result<string> {
  const read = parseQuantity(text, 'bytes');
  const isAmount = read.ok && read.value.mid > 0 && read.value.mid <= 1e18;
  return isAmount ? { ok: true, result: text.trim() } : refused(messages.data, { text });
}
