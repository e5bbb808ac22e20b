/** The questions that lead from a workload to a plan for `design`. */

import type { Message } from '../../base/messages/message';
import { doubleQuoted } from '../../base/text/edit/render';
import { parseFile } from '../../base/text/parse';
import { readPlan } from '../../input/formats/plan/read';
import { readData, readPlatform } from '../new/answers';
import { beginCluster, type NewFiles, type StarterOptions } from '../new/begin';
import { choice, type Question, type QuestionRow, toQuestion } from '../new/question';
import { questions } from '../new/questions';
import type { Platform } from '../new/wishes';
import { type PlanChanges, planLines } from './plan-lines';

export type WizardStep =
  | { readonly question: Question }
  /** For somebody who knows the number of machines. */
  | { readonly files: NewFiles }
  /** What to design. `plan` is its text, absent where the user has a plan. */
  | { readonly wish: { readonly platform: Platform; readonly plan?: string } };

interface Row extends QuestionRow {
  /** The keys of the plan that an answer sets. */
  readonly changes: (answer: string) => PlanChanges;
  readonly problem?: (answer: string) => Message | undefined;
}

const platformRow: Row = {
  id: 'platform',
  ...questions.platform({}),
  changes: () => ({}),
  problem: (answer) => problemOf(readPlatform(answer)),
};

const dataRow: Row = {
  id: 'workload.data',
  ...questions.data({}),
  choices: [
    ...questions.data({}).choices,
    choice(
      'machines',
      { en: 'I know the number of machines', 'zh-cn': '我已确定机器数量' },
      { en: 'lay the cluster out on them', 'zh-cn': '直接在这些机器上布置集群' },
    ),
  ],
  changes: (answer) => ({ 'workload.data': scalar(answer) }),
  problem: (answer) => problemOf(readData(answer)),
};

const rows: readonly Row[] = [
  platformRow,
  dataRow,
  {
    id: 'workload.qps',
    title: { en: 'How many QPS at the peak?', 'zh-cn': '峰值 QPS 是多少？' },
    choices: [
      ...['2k', '10k', '40k', '200k'].map((qps) => choice(qps)),
      choice(
        'unknown',
        { en: 'I do not know', 'zh-cn': '不确定' },
        { en: 'only the data decides the counts', 'zh-cn': '节点数仅由数据量决定' },
      ),
    ],
    suggested: '10k',
    hint: { en: 'Choose, or type another number: 25k', 'zh-cn': '选择，或输入其他数值：25k' },
    changes: (answer) => (answer === 'unknown' ? {} : { 'workload.qps': scalar(answer) }),
  },
  {
    id: 'workload.growth',
    title: { en: 'How fast do the data and the QPS grow?', 'zh-cn': '数据量和 QPS 增长多快？' },
    choices: [
      choice('0 %/year', { en: 'No growth', 'zh-cn': '不增长' }),
      ...[20, 50, 100].map((share) =>
        choice(`${share} %/year`, { en: `${share} % a year`, 'zh-cn': `每年 ${share} %` }),
      ),
    ],
    suggested: '20 %/year',
    hint: { en: 'Choose, or type another share a year: 30 %', 'zh-cn': '选择，或输入其他年增长率：30 %' },
    changes: (answer) => {
      const growth = scalar(answer.replace(/^([\d.]+)\s*%?$/, '$1 %/year'));
      return { 'workload.growth': growth, 'workload.qpsGrowth': growth };
    },
  },
  {
    id: 'objectives.survive',
    title: questions.survive({}).title,
    choices: [
      choice('host', { en: 'Any one machine', 'zh-cn': '任意 1 台机器' }),
      choice(
        'zone',
        { en: 'Any one zone', 'zh-cn': '任意 1 个可用区' },
        { en: 'takes three zones', 'zh-cn': '需要三个可用区' },
      ),
      choice(
        'region',
        { en: 'Any one region', 'zh-cn': '任意 1 个地域' },
        { en: 'takes three regions', 'zh-cn': '需要三个地域' },
      ),
    ],
    suggested: 'zone',
    changes: (answer) => ({ 'objectives.survive': scalar(answer) }),
  },
];

/**
 * The first question whose answer is missing or wrong, or what the answers come to. `answers` go by the ids of the questions.
 * With `hasPlan`, only the platform is asked for.
 */
export function askWorkload(
  answers: Readonly<Record<string, string>>,
  options: StarterOptions & { readonly hasPlan?: boolean },
): WizardStep {
  const { language, hasPlan = false } = options;
  if (answers[dataRow.id] === 'machines') {
    const next = beginCluster(answers, options);
    if ('files' in next) return next;
    // Choosing `machines` was a step too.
    const { step, steps } = next.question;
    return { question: { ...next.question, step: step + 1, steps: steps + 1 } };
  }
  const asked = hasPlan ? [platformRow] : rows;
  const ids = asked.map(({ id }) => id);
  let changes: PlanChanges = {};
  for (const row of asked) {
    const answer = answers[row.id]?.trim();
    if (answer === undefined) return { question: toQuestion(row, ids, undefined, language) };
    changes = { ...changes, ...row.changes(answer) };
    const problem = row.problem?.(answer) ?? firstError(planText(changes));
    if (problem !== undefined) return { question: toQuestion(row, ids, problem, language) };
  }
  const platform = readPlatform(answers.platform ?? '');
  return {
    wish: { platform: platform.ok ? platform.result : 'tiup', ...(!hasPlan && { plan: planText(changes) }) },
  };
}

function problemOf(read: { readonly ok: true } | { readonly ok: false; readonly problem: Message }) {
  return read.ok ? undefined : read.problem;
}

function scalar(text: string): string {
  return /^\w[\w ./%]*$/.test(text) ? text : doubleQuoted(text);
}

function planText(changes: PlanChanges): string {
  return `${planLines(undefined, changes).join('\n')}\n`;
}

function firstError(text: string): Message | undefined {
  const { findings } = readPlan(parseFile('topology.plan.yaml', text));
  return findings.find(({ severity }) => severity === 'error')?.message;
}
