/** Asks the questions that lead from a workload to a plan for `design`, in editors that cannot show a form. */

import { tr } from '../../base/messages/message';
import { quantityText } from '../../input/formats/plan/edit';
import { typedEntry } from '../../input/formats/plan/typed';
import { readPlatform } from '../new/answers';
import { beginCluster, type NewFiles, type StarterOptions } from '../new/begin';
import { choice, type Question } from '../new/question';
import { questions } from '../new/questions';
import type { Platform } from '../new/wishes';
import { askInTurn } from '../plan/ask';
import { acceptWithEntries, acceptWithKey, type KeyQuestion, unknownAnswer } from '../plan/question';
import { dataQuestion, growthQuestion, platformQuestion, qpsQuestion } from '../plan/workload';

export type WizardStep =
  | { readonly question: Question }
  /** The finished files, for a user who knows the number of machines. */
  | { readonly files: NewFiles }
  /** What to design. `plan` is the text of the new plan, and is absent if the user already has a plan. */
  | { readonly wish: { readonly platform: Platform; readonly plan?: string } };

/**
 * The questions, in the order in which they are asked. `entries` converts an answer to the keys that it writes into
 * the plan.
 */
const workloadQuestions: readonly KeyQuestion[] = [
  platformQuestion,
  {
    ...dataQuestion,
    choices: [
      ...dataQuestion.choices,
      choice('machines', tr('I know the number of machines'), tr('lay the cluster out on them')),
    ],
  },
  {
    ...qpsQuestion,
    entries: (answer) => (answer === unknownAnswer ? acceptWithEntries() : qpsQuestion.entries(answer)),
  },
  {
    ...growthQuestion,
    title: tr('How fast do the data and the QPS grow?'),
    entries: (answer) =>
      acceptWithEntries(...['growth', 'qpsGrowth'].map((key) => typedEntry(['workload', key], answer, ' %'))),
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
    entries: (answer) => acceptWithKey('objectives.survive', quantityText(answer)),
  },
];

/**
 * Returns the first question whose answer is missing or invalid, or else the result. `answers` is keyed by question
 * id. With `hasPlan`, only the platform is asked for.
 */
export function askWorkload(
  answers: Readonly<Record<string, string>>,
  options: StarterOptions & { readonly hasPlan?: boolean },
): WizardStep {
  const { language, hasPlan = false } = options;
  // A user who knows the number of machines continues with the questions of `new`.
  if (answers[dataQuestion.id] === 'machines') {
    const next = beginCluster(answers, options);
    if ('files' in next) return next;
    // Add 1 to the step numbers, because `new` does not count the data question that led here.
    const { step, steps } = next.question;
    return { question: { ...next.question, step: step + 1, steps: steps + 1 } };
  }
  const next = askInTurn(hasPlan ? [platformQuestion] : workloadQuestions, 'topology.plan.yaml', {
    text: '',
    answers,
    language,
  });
  if ('question' in next) return next;
  const platform = readPlatform(answers.platform ?? '');
  return { wish: { platform: platform.ok ? platform.result : 'tiup', ...(!hasPlan && { plan: next.text }) } };
}
