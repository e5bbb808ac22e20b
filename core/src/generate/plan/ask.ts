/**
 * Asks the user for facts that a cluster's files lack, and writes the answers into the cluster's plan.
 * - A question's `id` is the plan key that it asks for.
 * - A question is *open* if the files do not answer it yet.
 * - An *entry* is a plan key with its value.
 */

import { type Language, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { planPath } from '../../input/formats/plan/edit';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { firstPlanError } from '../../input/formats/plan/read';
import { describeCluster } from '../../model/description/describe';
import { type Question, toQuestion } from '../new/question';
import { diskSpeedQuestions } from './disk-speed';
import { estimateQuestions } from './estimates';
import { hardwareQuestions } from './hardware';
import {
  type Answers,
  acceptWithEntries,
  type KeyQuestion,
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
  readonly answers: Answers;
  /**
   * Limits the questions to these keys, which are asked even if the files have their values. Open questions about
   * their subkeys are asked too.
   */
  readonly keys?: readonly string[] | undefined;
  readonly language: Language;
}

/** Returns all questions, open or not. An answer may change which of the later questions are open. */
export function allQuestions(planned: PlannedCluster, answers: Answers): PlanQuestion[] {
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
  { text, answers, keys, language }: AskOptions,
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
  return askInTurn(questions, path, { text, answers, language });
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
  // First validate the answer alone, in an empty plan, so that a mistake elsewhere in the plan cannot reject it. An
  // empty plan has no list items, so every list index becomes 0. If two entries then have the same path, the last is
  // used.
  const entriesAtIndexZero = entries.result.map(({ path, yaml }) => ({
    path: path.map(withIndexZero),
    yaml,
  }));
  const answerOnlyPlan = withPlanEntries(path, '', [
    ...new Map(entriesAtIndexZero.map((entry) => [entry.path.join(), entry])).values(),
  ]);
  const problem = answerOnlyPlan.ok ? firstPlanError(answerOnlyPlan.result) : answerOnlyPlan.problem;
  if (problem !== undefined) return { ok: false, problem };
  const next = withPlanEntries(path, text, entries.result);
  // An answer may also contradict the rest of the plan, so the whole plan is checked too, unless it already had an
  // error.
  const error = next.ok && firstPlanError(text) === undefined ? firstPlanError(next.result) : undefined;
  return error === undefined ? next : { ok: false, problem: error };
}

function withIndexZero(key: string | number): string | number {
  return typeof key === 'number' ? 0 : key;
}
