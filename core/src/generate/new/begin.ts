/** Runs the questions of `new`: returns the next question, or the files once all are answered. */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { planPath } from '../../workspace/plans';
import {
  type Answers,
  machinesMost,
  readData,
  readMachines,
  readPlatform,
  readSurvival,
  readZones,
} from './answers';
import { type StarterFile, starterFiles, usualNames } from './files';
import { type Question, toQuestion } from './question';
import { questions } from './questions';
import type { Wishes } from './wishes';

export interface StarterOptions {
  readonly language: Language;
  /** The file name of the topology. By default, a usual name that is not taken. */
  readonly name?: string;
  /** The names of the files that already exist. */
  readonly taken?: readonly string[];
}

/** The topology, then its plan. */
export type NewFiles = readonly [StarterFile, StarterFile];

export type Beginning = { readonly question: Question } | { readonly files: NewFiles };

const messages = {
  beyond: tr('{data} need more than {machines} machines. Check the amount.'),
  tooMuch: tr('{data} need larger disks than TiKV should have (4 TB). {machines} machines are enough.'),
};

/** Reads the answers in order, and returns the first question whose answer is missing or invalid, or else the files. */
export function beginCluster(answers: Answers, options: StarterOptions): Beginning {
  const { language } = options;
  const ask = (id: keyof Wishes, { problem }: Unread, known: Partial<Wishes> = {}) => ({
    question: toQuestion({ id, ...questions[id](known) }, Object.keys(questions), problem, language),
  });
  const platform = read(answers.platform, readPlatform);
  if (!platform.ok) return ask('platform', platform);
  const machines = read(answers.machines, (text) => readMachines(text, platform.result));
  if (!machines.ok) return ask('machines', machines, { platform: platform.result });
  const zones = read(answers.zones, (text) => readZones(text, machines.result));
  if (!zones.ok) return ask('zones', zones, { machines: machines.result });
  const places = { machines: machines.result, zones: zones.result };
  const survive = read(answers.survive, (text) => readSurvival(text, places.machines, places.zones));
  if (!survive.ok) return ask('survive', survive, places);
  const data = read(answers.data, readData);
  if (!data.ok) return ask('data', data);

  const name = options.name ?? freeName(usualNames[platform.result], options.taken ?? []);
  const wishes = { platform: platform.result, ...places, survive: survive.result, data: data.result };
  const made = starterFiles(wishes, name, language);
  if (made.ok) return { files: [made.topology, made.plan] };
  return ask('data', {
    problem: message(made.machines === undefined ? messages.beyond : messages.tooMuch, {
      data: data.result,
      machines: made.machines ?? machinesMost,
    }),
  });
}

/** An answer that could not be read. `problem` is absent if the answer is missing. */
interface Unread {
  readonly problem?: Message;
}

function read<T>(
  text: string | undefined,
  reader: (text: string) => Result<T>,
): Result<T> | ({ ok: false } & Unread) {
  return text === undefined ? { ok: false } : reader(text);
}

/** Returns `topology.yaml`, `topology-2.yaml` and so on: the first name that is free, and whose plan's name is free. */
function freeName(usual: string, taken: readonly string[]): string {
  const names = new Set(taken.map((name) => name.toLowerCase()));
  const isFree = (name: string) => !names.has(name) && !names.has(planPath(name));
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? usual : usual.replace('.yaml', `-${number}.yaml`);
    if (isFree(name)) return name;
  }
}
