/** Defines the questions about the platform, the data and the queries. *New Topology…* asks them too. */

import { tr } from '../../base/messages/message';
import { readData, readPlatform, refusedData } from '../new/answers';
import { choice } from '../new/question';
import { questions } from '../new/questions';
import {
  type Answers,
  type KeyQuestion,
  type PlannedCluster,
  type PlanQuestion,
  typedNumber,
  typedSize,
  unknown,
  unknownChoice,
  writesKey,
} from './question';

export const platformQuestion: KeyQuestion = {
  id: 'platform',
  ...questions.platform({}),
  entries: (answer) => {
    const read = readPlatform(answer);
    return read.ok ? { ok: true, result: [] } : read;
  },
};

export const dataQuestion: KeyQuestion = {
  id: 'workload.data',
  ...questions.data({}),
  entries: (answer) => {
    const size = typedSize(answer);
    return readData(size).ok ? writesKey('workload.data', size) : refusedData(answer);
  },
};

export const qpsQuestion: KeyQuestion = {
  id: 'workload.qps',
  title: tr('How many QPS at the peak?'),
  choices: [
    ...['2k', '10k', '40k', '200k'].map((qps) => choice(qps)),
    unknownChoice(tr('only the data decides the counts')),
  ],
  suggested: '10k',
  hint: tr('Choose, or type another number: 25k'),
  entries: (answer) => writesKey('workload.qps', typedNumber(answer)),
};

export const growthQuestion: KeyQuestion = {
  id: 'workload.growth',
  title: tr('How fast does the data grow?'),
  choices: [
    choice('0 %/year', tr('No growth')),
    ...[20, 50, 100].map((share) => choice(`${share} %/year`, tr('{share} % a year', { share }))),
  ],
  suggested: '20 %/year',
  hint: tr('Choose, or type another share a year: 30 %'),
  entries: (answer) => writesKey('workload.growth', growthText(answer)),
};

/** Returns a growth rate as YAML. A bare number or percentage is per year. */
export function growthText(answer: string): string {
  return typedSize(answer.replace(/^([\d.]+)\s*%?$/, '$1 %/year'));
}

/** Returns the questions on data, QPS and growth. Growth is open only once the amount of data is known. */
export function workloadQuestions({ cluster, plan }: PlannedCluster, answers: Answers): PlanQuestion[] {
  const { workload, observed } = plan ?? {};
  const knowsData =
    (workload?.data ?? workload?.tables[0] ?? observed?.storeUsed ?? cluster.running) !== undefined;
  const hasData = knowsData || answers['workload.data'] !== unknown;
  return [
    {
      ...dataQuestion,
      title: tr('How much data does the cluster hold?'),
      choices: [...dataQuestion.choices, unknownChoice()],
      isOpen: !knowsData,
    },
    {
      ...qpsQuestion,
      isOpen: (workload?.qps ?? observed?.qps) === undefined,
    },
    {
      ...growthQuestion,
      choices: [...growthQuestion.choices, unknownChoice()],
      hint: tr('Choose, or type a share a year or an amount: 30 %, 5 GB/day'),
      isOpen: hasData && workload?.growth === undefined,
      isOptional: observed?.ingest !== undefined,
    },
  ];
}
