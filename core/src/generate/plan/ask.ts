/**
 * Asks the user for facts that a cluster's files lack, and writes the answers into the cluster's plan.
 * - A question's `id` is the plan key that it asks for.
 * - A question is *open* if the files do not answer it yet.
 * - An *entry* is a plan key with its value.
 */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Day } from '../../base/units/day';
import { planPath } from '../../input/formats/plan/edit';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { firstPlanError } from '../../input/formats/plan/read';
import { describeCluster } from '../../model/description/describe';
import { type Question, toQuestion } from '../new/question';
import { shareKey } from './data-fields';
import { diskSpeedQuestions } from './disk-speed';
import { estimateQuestions } from './estimates';
import { hardwareQuestions } from './hardware';
import { withMeasuredDay } from './measured-day';
import {
  acceptWithEntries,
  type KeyQuestion,
  type PlanAnswers,
  type PlannedCluster,
  type PlanQuestion,
  unknownAnswer,
} from './question';
import { tableQuestions } from './tables';
import { workloadQuestions } from './workload';
import { zoneQuestions } from './zones';

const messages = {
  empty: tr('Choose an answer, or type one.'),
  noChoice: tr('Choose one of the answers.'),
};

export interface AskOptions {
  /** The text of the plan. Empty if there is no plan. */
  readonly text: string;
  readonly answers: PlanAnswers;
  /**
   * Limits the questions to these keys, which are asked even if the files have their values. Open questions about
   * their subkeys are asked too.
   */
  readonly keys?: readonly string[] | undefined;
  readonly language: Language;
  /** The day on which a newly measured amount of data is true. */
  readonly today?: Day | undefined;
}

/** Returns all questions, open or not. An answer may change which of the later questions are open. */
export function allQuestions(planned: PlannedCluster, answers: PlanAnswers): PlanQuestion[] {
  const described = describeCluster(planned.cluster, planned.plan);
  return [
    ...workloadQuestions(planned, answers),
    ...hardwareQuestions(planned),
    // The described cluster includes the dumps, which may be the only source of an imported cluster's zones.
    ...zoneQuestions(described.demand.subject, answers),
    ...estimateQuestions(described),
    ...diskSpeedQuestions(planned),
    ...tableQuestions(described),
  ];
}

const sizingKeys = ['workload.data', 'workload.qps', 'hardware.tikv.disk', 'hardware.tikv.memory'] as const;

export type SizingKey = (typeof sizingKeys)[number];

/** Returns the keys that sizing needs and that no file has. */
export function missingSizingKeys(planned: PlannedCluster): SizingKey[] {
  const questions = [...workloadQuestions(planned, {}), ...hardwareQuestions(planned)];
  return sizingKeys.filter((key) => questions.some(({ id, isOpen }) => id === key && isOpen));
}

/** Returns the first question whose answer is missing or refused, or else the plan's text with all answers. */
export function askPlan(
  planned: PlannedCluster,
  { text, answers, keys, language, today }: AskOptions,
): { readonly question: Question } | { readonly text: string } {
  const selected = allQuestions(planned, answers).filter(({ id, isOpen, isOptional }) =>
    keys === undefined
      ? isOpen && !isOptional
      : keys.some((key) => id === key || (isOpen && id.startsWith(`${key}.`))),
  );
  const path = planned.plan?.path ?? planPath(planned.cluster.path);
  const questions = selected.map((question) => ({
    ...question,
    entries: (answer: string) => chosenEntries(question, answer),
  }));
  const step = askInTurn(questions, path, { text, answers, language });
  if ('question' in step || today === undefined) return step;
  const isNewAmount = ['workload.data', shareKey].some(
    (key) => (answers[key] ?? unknownAnswer) !== unknownAnswer,
  );
  return isNewAmount ? { text: withMeasuredDay(planned, { path, text: step.text }, today) } : step;
}

/** Returns the entries for an answer. "I do not know" writes none. Only a question with a `hint` accepts typed text. */
function chosenEntries(question: KeyQuestion, answer: string): Result<readonly PlanEntry[]> {
  if (answer === unknownAnswer) return acceptWithEntries();
  if (answer === '') return { ok: false, problem: message(messages.empty) };
  const isAllowed = question.hint !== undefined || question.choices.some(({ value }) => value === answer);
  return isAllowed ? question.entries(answer) : { ok: false, problem: message(messages.noChoice) };
}

/** Writes the answers into the plan at `path`, up to the first question whose answer is missing or refused. */
export function askInTurn(
  questions: readonly KeyQuestion[],
  path: string,
  { text, answers, language }: Omit<AskOptions, 'keys'>,
): { readonly question: Question } | { readonly text: string } {
  const ids = questions.map(({ id }) => id);
  let planText = text;
  for (const question of questions) {
    const answer = answers[question.id]?.trim();
    const next = answer === undefined ? undefined : withEntries(path, planText, question.entries(answer));
    if (!next?.ok) return { question: toQuestion(question, ids, next?.problem, language) };
    planText = next.result;
  }
  return { text: planText };
}

/** Returns the plan's text with the entries of an answer, or the error that they would cause in the plan. */
export function withEntries(
  path: string,
  text: string,
  entries: Result<readonly PlanEntry[]>,
): Result<string> {
  if (!entries.ok) return entries;
  // First validate the answer alone, so that a mistake elsewhere in the plan cannot reject it.
  const problem = problemInEmptyPlan(path, entries.result);
  return problem
    ? { ok: false, problem }
    : withoutNewError(text, withPlanEntries(path, text, entries.result));
}

/** Returns the first error of a plan that has only these entries. Of two entries with one path, the last is used. */
export function problemInEmptyPlan(path: string, entries: readonly PlanEntry[]): Message | undefined {
  // An empty plan has no list items, so every list index becomes 0.
  const entriesAtIndexZero = entries.map(({ path, yaml }) => ({
    path: path.map(withIndexZero),
    yaml,
  }));
  const answerOnlyPlan = withPlanEntries(path, '', [
    ...new Map(entriesAtIndexZero.map((entry) => [entry.path.join(), entry])).values(),
  ]);
  return answerOnlyPlan.ok ? firstPlanError(answerOnlyPlan.result) : answerOnlyPlan.problem;
}

/** Refuses the `next` text of a plan if it has an error and `text` had none. An answer may contradict the other keys. */
export function withoutNewError(text: string, next: Result<string>): Result<string> {
  const error = next.ok && firstPlanError(text) === undefined ? firstPlanError(next.result) : undefined;
  return error === undefined ? next : { ok: false, problem: error };
}

function withIndexZero(key: string | number): string | number {
  return typeof key === 'number' ? 0 : key;
}
