/** Runs the questions of `new`: returns the next question, or the files once all are answered. */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { dataMeasures, readDataKind } from '../../input/formats/plan/other-sizes';
import type { NodePool } from '../../model/results/design-result';
import { planPath } from '../../workspace/plans';
import {
  maxStarterMachines,
  readData,
  readMachines,
  readPlatform,
  readSurvival,
  readZones,
  type StarterAnswers,
} from './answers';
import { defaultTopologyNames, type StarterFile, starterFiles, starterPools } from './files';
import { type Question, toQuestion } from './question';
import { questions } from './questions';
import type { StarterRequirements } from './wishes';

export interface StarterOptions {
  readonly language: Language;
  /** The file name of the topology. By default, the platform's usual name, with a number added if that is taken. */
  readonly name?: string;
  /** The names of the files that already exist. */
  readonly taken?: readonly string[];
}

/** The topology, then its plan. */
export type NewFiles = readonly [StarterFile, StarterFile];

/** The next step of `new`: a question to ask, or the finished files, on Kubernetes with their node pools. */
export type Beginning =
  { readonly question: Question } | { readonly files: NewFiles; readonly pools?: readonly NodePool[] };

const messages = {
  exceedsMaxMachines: tr('{data} need more than {machines} machines. Check the amount.'),
  needsMoreMachines: tr(
    '{data} need larger disks than TiKV should have (4 TB). {machines} machines are enough.',
  ),
};

/**
 * Reads the answers in order, and returns the first question whose answer is missing or invalid. If all are valid,
 * returns the files.
 */
export function beginCluster(answers: StarterAnswers, options: StarterOptions): Beginning {
  const { language } = options;
  const ask = (
    id: keyof typeof questions,
    { problem }: UnreadAnswer,
    earlierAnswers: Partial<StarterRequirements> = {},
  ) => ({
    question: toQuestion({ id, ...questions[id](earlierAnswers) }, Object.keys(questions), problem, language),
  });
  const platform = readAnswer(answers.platform, readPlatform);
  if (!platform.ok) return ask('platform', platform);
  const machines = readAnswer(answers.machines, (text) => readMachines(text, platform.result));
  if (!machines.ok) return ask('machines', machines, { platform: platform.result });
  const zones = readAnswer(answers.zones, (text) => readZones(text, machines.result));
  if (!zones.ok) return ask('zones', zones, { machines: machines.result });
  const machinesAndZones = { machines: machines.result, zones: zones.result };
  const survive = readAnswer(answers.survive, (text) =>
    readSurvival(text, machinesAndZones.machines, machinesAndZones.zones),
  );
  if (!survive.ok) return ask('survive', survive, machinesAndZones);
  const data = readAnswer(answers.data, readData);
  if (!data.ok) return ask('data', data);
  const dataKind = readDataKind(answers['data-kind'] ?? dataMeasures.innodbSize.name);
  if (!dataKind.ok) return ask('data', dataKind);

  const name = options.name ?? freeName(defaultTopologyNames[platform.result], options.taken ?? []);
  const wishes = {
    platform: platform.result,
    ...machinesAndZones,
    survive: survive.result,
    data: data.result,
    dataKind: dataKind.result,
  };
  // If the data does not fit, `generated.machines` is the number of machines that would be enough. It is undefined if
  // even `maxStarterMachines` are too few.
  const generated = starterFiles(wishes, name, language);
  if (generated.ok)
    return {
      files: [generated.topology, generated.plan],
      ...(wishes.platform === 'kubernetes' && { pools: starterPools(wishes) }),
    };
  return ask('data', {
    problem: message(
      generated.machines === undefined ? messages.exceedsMaxMachines : messages.needsMoreMachines,
      {
        data: message(dataMeasures[dataKind.result].amount, { bytes: data.result }),
        machines: generated.machines ?? maxStarterMachines,
      },
    ),
  });
}

/** An answer that could not be read. `problem` is absent if the answer is missing. */
interface UnreadAnswer {
  readonly problem?: Message;
}

function readAnswer<T>(
  text: string | undefined,
  reader: (text: string) => Result<T>,
): Result<T> | ({ ok: false } & UnreadAnswer) {
  return text === undefined ? { ok: false } : reader(text);
}

/**
 * Returns the first of `topology.yaml`, `topology-2.yaml` and so on for which neither the topology nor its plan
 * exists yet.
 */
function freeName(defaultName: string, taken: readonly string[]): string {
  const names = new Set(taken.map((name) => name.toLowerCase()));
  const isFree = (name: string) => !names.has(name) && !names.has(planPath(name));
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? defaultName : defaultName.replace('.yaml', `-${number}.yaml`);
    if (isFree(name)) return name;
  }
}
