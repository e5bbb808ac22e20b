/** The questions about the data and the queries. *New Topology…* asks them too. */

import { quantityText } from '../../input/formats/plan/edit';
import { readData } from '../new/answers';
import { choice, type QuestionRow } from '../new/question';
import { questions } from '../new/questions';
import {
  type Answers,
  type PlannedCluster,
  type PlanQuestion,
  unknown,
  unknownChoice,
  writes,
} from './question';

export const qpsQuestion: QuestionRow = {
  id: 'workload.qps',
  title: { en: 'How many QPS at the peak?', 'zh-cn': '峰值 QPS 是多少？' },
  choices: [
    ...['2k', '10k', '40k', '200k'].map((qps) => choice(qps)),
    unknownChoice({ en: 'only the data decides the counts', 'zh-cn': '节点数仅由数据量决定' }),
  ],
  suggested: '10k',
  hint: { en: 'Choose, or type another number: 25k', 'zh-cn': '选择，或输入其他数值：25k' },
};

export const growthQuestion: QuestionRow = {
  id: 'workload.growth',
  title: { en: 'How fast does the data grow?', 'zh-cn': '数据量增长多快？' },
  choices: [
    choice('0 %/year', { en: 'No growth', 'zh-cn': '不增长' }),
    ...[20, 50, 100].map((share) =>
      choice(`${share} %/year`, { en: `${share} % a year`, 'zh-cn': `每年 ${share} %` }),
    ),
  ],
  suggested: '20 %/year',
  hint: { en: 'Choose, or type another share a year: 30 %', 'zh-cn': '选择，或输入其他年增长率：30 %' },
};

/** A growth as YAML. A number or a share alone is that of a year. */
export function growthText(answer: string): string {
  return quantityText(answer.replace(/^([\d.]+)\s*%?$/, '$1 %/year'));
}

/** Data, QPS and growth. Growth is open only once there is an amount that can grow. */
export function workloadQuestions({ cluster, plan }: PlannedCluster, answers: Answers): PlanQuestion[] {
  const { workload, observed } = plan ?? {};
  const knowsData =
    (workload?.data ?? workload?.tables[0] ?? observed?.storeUsed ?? cluster.running) !== undefined;
  const hasData = knowsData || answers['workload.data'] !== unknown;
  const data = questions.data({});
  return [
    {
      ...data,
      id: 'workload.data',
      title: { en: 'How much data does the cluster hold?', 'zh-cn': '集群有多少数据？' },
      choices: [...data.choices, unknownChoice()],
      isOpen: !knowsData,
      chip: {
        label: { en: 'data ?', 'zh-cn': '数据量 ?' },
        topics: ['capacity', 'failures'],
        settles: ['workload'],
      },
      entries: (answer) => {
        const read = readData(answer);
        return read.ok ? writes({ path: ['workload', 'data'], yaml: quantityText(answer) }) : read;
      },
    },
    {
      ...qpsQuestion,
      isOpen: (workload?.qps ?? observed?.qps) === undefined,
      chip: {
        label: { en: 'QPS ?', 'zh-cn': '峰值 QPS ?' },
        topics: ['capacity', 'failures'],
        settles: ['workload'],
      },
      entries: (answer) => writes({ path: ['workload', 'qps'], yaml: quantityText(answer) }),
    },
    {
      ...growthQuestion,
      choices: [...growthQuestion.choices, unknownChoice()],
      hint: {
        en: 'Choose, or type a share a year or an amount: 30 %, 5 GB/day',
        'zh-cn': '选择，或输入年增长率或增量：30 %、5 GB/day',
      },
      isOpen: hasData && workload?.growth === undefined,
      isOptional: observed?.ingest !== undefined,
      chip: knowsData
        ? { label: { en: 'growth ?', 'zh-cn': '数据增长 ?' }, topics: ['capacity', 'writes'] }
        : undefined,
      entries: (answer) => writes({ path: ['workload', 'growth'], yaml: growthText(answer) }),
    },
  ];
}
