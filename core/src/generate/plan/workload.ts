/**
 * Defines the questions about the platform, the data and the queries. Editors without forms ask them too. A
 * question's `entries` returns the plan keys and values to write for an answer.
 */

import { tr } from '../../base/messages/message';
import { readData, readPlatform } from '../new/answers';
import { choice } from '../new/question';
import { questions } from '../new/questions';
import {
  acceptTyped,
  type KeyQuestion,
  type PlanAnswers,
  type PlannedCluster,
  type PlanQuestion,
  unknownAnswer,
  unknownChoice,
} from './question';

/** The question about the platform. The plan has no key for it, so the answer is validated and not written. */
export const platformQuestion: KeyQuestion = {
  id: 'platform',
  ...questions.platform({}),
  entries: (answer) => {
    const platform = readPlatform(answer);
    return platform.ok ? { ok: true, result: [] } : platform;
  },
};

/** The question about the data of a new cluster, whose size the user knows from MySQL. */
export const dataQuestion: KeyQuestion = {
  id: 'workload.data',
  ...questions.data({}),
  entries: (answer) => acceptAmount('workload.innodbSize', answer),
};

function acceptAmount(key: string, answer: string) {
  const size = readData(answer);
  return size.ok ? acceptTyped(key, answer) : size;
}

export const qpsQuestion: KeyQuestion = {
  id: 'workload.qps',
  title: tr('How many QPS at the peak?'),
  choices: [
    ...['2k', '10k', '40k', '200k'].map((qps) => choice(qps)),
    unknownChoice(tr('only the data decides the counts')),
  ],
  suggested: '10k',
  hint: tr('Choose, or type another number: 25k'),
  entries: (answer) => acceptTyped('workload.qps', answer),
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
  entries: (answer) => acceptTyped('workload.growth', answer, ' %'),
};

/**
 * Returns the questions on data, QPS and growth. A question is open (`isOpen`) if the files do not answer it yet. The
 * question on growth is skipped if the amount of data stays unknown. It is optional if the write rate
 * (`observed.ingest`) was measured.
 */
export function workloadQuestions({ cluster, plan }: PlannedCluster, answers: PlanAnswers): PlanQuestion[] {
  const { workload, observed } = plan ?? {};
  const filesGiveData =
    (workload?.data ?? workload?.tables[0] ?? observed?.storeUsed ?? cluster.running) !== undefined;
  const expectsDataAmount = filesGiveData || answers['workload.data'] !== unknownAnswer;
  return [
    {
      ...dataQuestion,
      title: tr('How much data does the cluster hold?'),
      choices: [...dataQuestion.choices, unknownChoice()],
      hint: tr('One replica with indexes, before compression. Choose, or type another amount: 750 GB'),
      entries: (answer) => acceptAmount(dataQuestion.id, answer),
      isOpen: !filesGiveData,
    },
    {
      ...qpsQuestion,
      isOpen: (workload?.qps ?? observed?.qps) === undefined,
    },
    {
      ...growthQuestion,
      choices: [...growthQuestion.choices, unknownChoice()],
      hint: tr('Choose, or type a share a year or an amount: 30 %, 5 GB/day'),
      isOpen: expectsDataAmount && workload?.growth === undefined,
      isOptional: observed?.ingest !== undefined,
    },
  ];
}
