/** The questions that lead from a workload to a plan for `design`. */

import { type Message, tr } from '../../base/messages/message';
import { quantityText } from '../../input/formats/plan/edit';
import { firstPlanError } from '../../input/formats/plan/first-error';
import { readData, readPlatform } from '../new/answers';
import { beginCluster, type NewFiles, type StarterOptions } from '../new/begin';
import { choice, type Question, type QuestionRow, toQuestion } from '../new/question';
import { questions } from '../new/questions';
import type { Platform } from '../new/wishes';
import { unknown } from '../plan/question';
import { growthQuestion, growthText, qpsQuestion } from '../plan/workload';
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
    choice('machines', tr('I know the number of machines'), tr('lay the cluster out on them')),
  ],
  changes: (answer) => ({ 'workload.data': quantityText(answer) }),
  problem: (answer) => problemOf(readData(answer)),
};

const rows: readonly Row[] = [
  platformRow,
  dataRow,
  {
    ...qpsQuestion,
    changes: (answer) => (answer === unknown ? {} : { 'workload.qps': quantityText(answer) }),
  },
  {
    ...growthQuestion,
    title: tr('How fast do the data and the QPS grow?'),
    changes: (answer) => {
      const growth = growthText(answer);
      return { 'workload.growth': growth, 'workload.qpsGrowth': growth };
    },
  },
  {
    id: 'objectives.survive',
    title: questions.survive({}).title,
    choices: [
      choice('host', tr('Any one machine')),
      choice('zone', tr('Any one zone'), tr('takes three zones')),
      choice('region', tr('Any one region'), tr('takes three regions')),
    ],
    suggested: 'zone',
    changes: (answer) => ({ 'objectives.survive': quantityText(answer) }),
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
    const problem = row.problem?.(answer) ?? firstPlanError(planText(changes));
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

function planText(changes: PlanChanges): string {
  return `${planLines(undefined, changes).join('\n')}\n`;
}
